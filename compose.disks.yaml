# Lets the container use backup disks. See docs/reference/installing.md.
# This is a separate file because Docker refuses `rslave` on a host whose mounts aren't shared.
services:
  spotify-peer:
    volumes:
      # With `rslave`, the container also sees disks that are plugged in after it has started.
      - ${DISKS:?set DISKS to the folder in which USB disks are mounted}:/disks:rslave
