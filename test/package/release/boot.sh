#!/bin/sh
# Runs as a service inside the virtual machine of boot.ts, and prints a line for each thing that it has confirmed.
set -e
trap 'cat /tmp/service.log; sleep 2' EXIT
unit=spotify-peer@anna
export HOME=/home/anna

# An emulated machine can stall for longer than a command waits for the peer.
retry() {
  tries=0
  until "$@"; do
    [ $((tries += 1)) -le 100 ]
    sleep 3
  done
}
as_anna() { retry setpriv --reuid=1000 --regid=1000 --clear-groups "$@"; }
property() { systemctl show --value --property "$1" "${2:-$unit}"; }
has_started() { [ "$(grep -c '1 song shared' /tmp/service.log)" -ge "$1" ]; }

retry has_started 1
grep -q '^Uid:.1000' "/proc/$(property MainPID)/status"
echo 'CONFIRMED starts at boot as an ordinary user'
# An attempt that timed out may still have created the playlist.
as_anna sh -c 'spotify-peer playlist list | grep -q "Road trip" || spotify-peer playlist create Road trip'
as_anna spotify-peer playlist add Road trip Voyage

systemctl kill --signal=KILL $unit
retry has_started 2
[ "$(property NRestarts)" = 1 ]
echo 'CONFIRMED returns after SIGKILL'

before=$(property MainPID)
dpkg --install /newer.deb
retry has_started 3
[ "$(property MainPID)" != "$before" ]
grep -q '99\.0\.0' /tmp/service.log
echo 'CONFIRMED runs the new version after an upgrade'
as_anna spotify-peer playlist show Road trip | grep Voyage
echo 'CONFIRMED keeps its library'

systemctl start spotify-peer@root
[ "$(property ActiveState spotify-peer@root)" = inactive ]
grep -q 'does not run as root' /tmp/service.log
echo 'CONFIRMED refuses to run as root'

pid=$(property MainPID)
dpkg --purge spotify-peer
[ ! -e "/proc/$pid" ]
[ ! -e /opt/spotify-peer ]
[ ! -L /etc/systemd/system/multi-user.target.wants/$unit.service ]
echo 'CONFIRMED is stopped and removed by a purge'
[ -n "$(find /home/anna/.local/share/spotify-peer -name CURRENT)" ]
echo 'CONFIRMED leaves the data behind'
