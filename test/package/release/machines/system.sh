#!/bin/sh
# Usage: system.sh MIRROR SUITE, as root, in a folder that has Debian's kernel package unpacked as `kernel`.
# Builds the guest's system there: root.img, vmlinuz, initrd and an SSH key. The tree `root` stays, to run Samba from.
set -eu
export PATH="$PATH:/usr/sbin:/sbin"

# mmdebstrap starts no daemons.
mmdebstrap --quiet --variant=apt \
  --include=systemd-sysv,udev,dbus,libpam-systemd,polkitd,kmod,iproute2,openssh-server,ntfs-3g,procps,libatomic1 \
  --include=busybox-static,samba,mount "$2" root "$1"

mv kernel/boot/vmlinuz-* vmlinuz
mv "$(find kernel -maxdepth 3 -path '*/lib/modules')" root/usr/lib/
version=$(ls root/usr/lib/modules)
(cd "root/usr/lib/modules/$version/kernel" && rm -r sound drivers/gpu drivers/media drivers/net/*/)
chroot root depmod "$version"

mkdir -p early/dev early/root
cp root/usr/bin/busybox early/
{
  echo '#!/busybox sh'
  chroot root modprobe --all --show-depends --set-version "$version" crc32c_generic virtio_pci virtio_blk virtio_net ext4 |
    awk '$1 == "insmod" && !seen[$2]++ { print $2 }' | while read -r module; do
      cp "root$module" early/
      echo "/busybox insmod /${module##*/}"
    done
  echo '/busybox mount -t devtmpfs dev /dev'
  # With the usual commit every five seconds, a power cut would rarely catch a missing sync.
  echo '/busybox mount -t ext4 -o commit=3600 /dev/vda /root'
  echo '/busybox mount -t ext4 -o ro /dev/vdb /root/opt'
  # The kernel passes on `address` from its command line.
  echo '/busybox ip address add "$address/24" brd + dev eth0'
  echo '/busybox ip link set eth0 up'
  echo '/busybox ip route add 224.0.0.0/4 dev eth0'
  echo 'exec /busybox switch_root /root /sbin/init'
} >early/init
chmod +x early/init
(cd early && find . | ./busybox cpio -o -H newc) >initrd

echo guest >root/etc/hostname
echo '127.0.0.1 localhost guest' >root/etc/hosts
: >root/etc/resolv.conf
chroot root systemd-machine-id-setup
chroot root useradd --create-home --uid 1000 anna
ssh-keygen -q -t ed25519 -N '' -C test -f key
install -m 644 key.pub root/etc/ssh/test-key
echo 'AuthorizedKeysFile /etc/ssh/test-key' >root/etc/ssh/sshd_config.d/test.conf
# Nothing reaches a disk unless a program asks for it.
echo 'vm.dirty_writeback_centisecs = 0' >root/etc/sysctl.d/test.conf
chroot root systemctl --quiet mask smbd nmbd samba-ad-dc timers.target getty.target e2scrub_reap

rm -r kernel early
mkfs.ext4 -q -d root unfinished.img 12G
mv unfinished.img root.img
