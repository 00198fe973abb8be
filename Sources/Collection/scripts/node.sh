#!/bin/sh
# Collects the configuration of a node for kready audit: the kubelet, its certificates, systemd
# units and a few files of the operating system. It only reads, and writes only into the folder
# that you name:
#
#   kready collect node > node.sh
#   sudo sh node.sh cluster/
#
# Of files with private keys, it copies only the public halves. In other files, it recognizes a
# secret by its name or form, and can miss one. If the Node object has another name
# than the host, add that name: sudo sh node.sh cluster/ NODE

. ./values.sh
. ./tokens.sh
. ./hints.sh
. ./common.sh
. ./host.sh

collect_host
finish
