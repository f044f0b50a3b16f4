# Runs spotify-peer on a NAS or home server:
#
#   MUSIC=/path/to/music docker compose up -d
#
# To avoid repeating MUSIC, put it in a file called .env next to this one.
services:
  spotify-peer:
    build: .
    container_name: spotify-peer
    # This user must be able to read the music. Choose it before the first start, because it will own the data.
    user: ${PUID:-1000}:${PGID:-1000}
    # Computers find each other by multicast, which doesn't reach Docker's bridge networks.
    network_mode: host
    restart: unless-stopped
    # Reaps the ffmpeg and analysis processes if they are orphaned.
    init: true
    stop_grace_period: 30s
    volumes:
      - data:/data
      - ${MUSIC:?set MUSIC to your music folder}:/music:ro

volumes:
  data:
