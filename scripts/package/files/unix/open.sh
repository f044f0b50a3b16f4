#!/bin/sh
# Starts spotify-peer in the background if it isn't running, and opens it in your browser.
exec "$(dirname "$0")/spotify-peer" open
