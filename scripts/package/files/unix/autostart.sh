#!/bin/sh
# Makes spotify-peer start with the computer, and opens it in your browser.
program="$(dirname "$0")/spotify-peer"
"$program" service install && exec "$program" open
