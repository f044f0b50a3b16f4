# An image for a NAS or home server. compose.yaml shows how to run it.

FROM node:26-bookworm-slim AS base

FROM base AS build
WORKDIR /source
COPY . .
# `npm ci` also builds the program.
RUN npm ci --no-audit --no-fund && npm prune --omit=dev --ignore-scripts --no-audit --no-fund

FROM base
RUN apt-get update \
  && apt-get install --yes --no-install-recommends ffmpeg \
  && rm -rf /var/lib/apt/lists/*

WORKDIR /opt/spotify-peer
COPY --from=build /source/package.json /source/LICENSE ./
COPY --from=build /source/node_modules node_modules
COPY --from=build /source/build/program build/program
COPY --from=build /source/build/web build/web
# A new volume takes the mode of /data, which must suit whichever user the container runs as.
RUN ln -s /opt/spotify-peer/build/program/spotify-peer.js /usr/local/bin/spotify-peer \
  && install -d -m 1777 /data \
  && mkdir /music

# SPOTIFY_PEER_CONTAINER is the container's name, for the `docker exec` commands that messages suggest.
ENV SPOTIFY_PEER_DATA=/data SPOTIFY_PEER_CONTAINER=spotify-peer
# These make the C library return freed memory to the system.
ENV MALLOC_ARENA_MAX=1 MALLOC_MMAP_THRESHOLD_=131072
VOLUME /data
USER node

# Unlike `status`, `folders` never falls back to another computer on the network.
HEALTHCHECK --interval=1m --timeout=30s --start-period=2m CMD spotify-peer folders >/dev/null || exit 1
ENTRYPOINT ["spotify-peer"]
CMD ["start", "/music"]
