#!/bin/sh
# Builds ffmpeg.exe from the Debian source packages in the current folder, with the options in parts.txt.
# Needs the Debian packages dpkg-dev, gcc, gcc-mingw-w64-x86-64-win32, make and pkg-config.
set -eu
host=x86_64-w64-mingw32
prefix=$PWD/libraries
export MAKEFLAGS="-j$(nproc)" PKG_CONFIG_LIBDIR="$prefix/lib/pkgconfig"

for name in lame opus ffmpeg; do dpkg-source --extract "$name"_*.dsc "$name"; done

build_library() (
  cd "$1"
  shift
  # Debian's patches make the generated build files look out of date.
  find . -exec touch --reference=configure {} +
  ./configure --host=$host --prefix="$prefix" --disable-shared "$@"
  make install
)
build_library lame --disable-frontend --disable-decoder CFLAGS=-O2
build_library opus --disable-doc --disable-extra-programs

cd ffmpeg
# Without --enable-gpl the result is under the LGPL. The paths are relative, because ffmpeg stores its options.
xargs ./configure --cross-prefix=$host- --target-os=mingw32 --arch=x86_64 --pkg-config=pkg-config \
  --extra-cflags=-I../libraries/include --extra-ldflags='-L../libraries/lib -static' --extra-libs=-lssp \
  --disable-everything --disable-autodetect --disable-debug --disable-x86asm --disable-swscale \
  --enable-w32threads --enable-libmp3lame --enable-libopus <../parts.txt
make ffmpeg.exe
