#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Builds the decoders of libde265 and libheif, into include/, lib/ and licenses/ of OUT_DIR.
#
#   build_libheif.sh SOURCES_DIR OUT_DIR      SOURCES_DIR has the folders libde265 and libheif
set -euo pipefail

sources=$1
out=$2
stage=$sources/stage

# The distribution's compilers: what a newer g++ builds needs a C++ library that users of the packages lack.
export CC=/usr/bin/gcc CXX=/usr/bin/g++

# The libraries get names of their own, because a Python process may have loaded the system's.
build() {
    local name=$1
    shift
    # shellcheck disable=SC2016 # the loader expands $ORIGIN
    cmake -S "$sources/$name" -B "$sources/$name/build" -G Ninja \
        -DCMAKE_BUILD_TYPE=Release -DCMAKE_RELEASE_POSTFIX=-ica \
        -DCMAKE_INSTALL_PREFIX="$stage" -DCMAKE_INSTALL_LIBDIR=lib -DCMAKE_INSTALL_RPATH='$ORIGIN' "$@"
    cmake --build "$sources/$name/build"
    cmake --install "$sources/$name/build" --strip
    cp "$sources/$name/COPYING" "$out/licenses/$name-COPYING"
}

mkdir -p "$out/lib" "$out/licenses"

build libde265 -DENABLE_SDL=OFF -DENABLE_DECODER=OFF # the second is the example program

# Compiling libheif's hundred files in batches takes a fraction of the time. These cannot share a
# batch, because they define the same private names.
cat >"$sources/batches.cmake" <<'END'
file(GLOB alone libheif/plugins/*.cc libheif/codecs/*vc_???.cc libheif/image-items/tiled.cc)
cmake_language(DEFER CALL set_source_files_properties ${alone} TARGET_DIRECTORY heif
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
END
build libheif -DCMAKE_PROJECT_INCLUDE="$sources/batches.cmake" \
    -DCMAKE_UNITY_BUILD=ON -DCMAKE_UNITY_BUILD_BATCH_SIZE=20 -DCMAKE_CXX_FLAGS_RELEASE="-O2 -DNDEBUG" \
    -DLIBDE265_INCLUDE_DIR="$stage/include" -DLIBDE265_LIBRARY="$stage/lib/libde265-ica.so" \
    -DWITH_JPEG_DECODER=ON -DWITH_{X265,X264,OpenH264_DECODER,AOM_ENCODER,LIBSHARPYUV}=OFF \
    -DWITH_{EXAMPLES,GDK_PIXBUF}=OFF -DBUILD_{TESTING,DOCUMENTATION}=OFF -DENABLE_PLUGIN_LOADING=OFF

cp -r "$stage/include" "$out/"
cp -L "$stage"/lib/lib{de265-ica.so.0,heif-ica.so.1} "$out/lib/"
