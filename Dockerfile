# The API on port 8001 and the web page on port 8082, in one small image without a toolchain.
#
#   docker build -t image-cluster-ai-api .
#   docker run -p 8001:8001 -p 8082:8082 image-cluster-ai-api
#   docker run --rm -v "$PWD/photos:/photos:ro" image-cluster-ai-api cluster /photos
#
# The image includes SigLIP (1 GB) if the hub can be reached; --build-arg ICA_SKIP_SIGLIP=1 leaves it out.
#
# deploy/prove.py runs these very instructions without a Docker daemon.
ARG DEBIAN_TAG=12.15-slim

FROM debian:${DEBIAN_TAG} AS build
WORKDIR /src

# The slow layer: compiler, libraries, inference engine and weights, pinned by SHA-256 where they
# are not Debian's. It depends on the lists of what to fetch alone, not on the sources.
COPY tools/ tools/
COPY models/ models/
RUN tools/setup.sh run

# SigLIP's checkpoint, before the sources so that a change of these does not download it again.
ARG ICA_SKIP_SIGLIP=0
RUN [ "$ICA_SKIP_SIGLIP" = 1 ] || tools/setup/fetch_checkpoint.py models/siglip-base-patch16-224.json /opt/hub

COPY CMakeLists.txt CMakePresets.json LICENSE NOTICE ./
COPY cmake/ cmake/
COPY data/ data/
COPY web/ web/
COPY include/ include/
COPY src/ src/
# Debian's own compiler and CMake are too old, so the set-up has brought newer ones.
ENV PATH=/src/deps/compiler/bin:/src/deps/cmake/bin:$PATH
RUN cmake --preset release \
    && cmake --build --preset release \
    && cmake --install build/release --prefix /opt/image-cluster-ai --strip

# Among the program's own weights, so that it is there whichever model store is mounted.
RUN mkdir /opt/weights \
    && ICA_MODELS_DIR=/opt/weights HF_HUB_CACHE=/opt/hub \
        tools/setup/install_siglip.sh /opt/image-cluster-ai/bin/image-cluster-ai /tmp/siglip.stamp serve \
    && find /opt/weights -mindepth 1 -maxdepth 1 -name '.*' -exec rm -rf {} + \
    && chmod -R a+rX /opt/weights

FROM debian:${DEBIAN_TAG}
LABEL org.opencontainers.image.title="Image Cluster AI" \
      org.opencontainers.image.description="Offline image clustering and semantic search for photo libraries and datasets" \
      org.opencontainers.image.version="0.7.0" \
      org.opencontainers.image.licenses="Apache-2.0"

# FFmpeg (480 MB, GPL) and Tesseract (80 MB) are left out. For videos and the text in images, build with
#   --build-arg EXTRA_PACKAGES="ffmpeg tesseract-ocr tesseract-ocr-por tesseract-ocr-spa"
ARG EXTRA_PACKAGES=""

# Debian keeps one version of these per release, with its security fixes: that one is wanted.
# hadolint ignore=DL3008,SC2086
RUN apt-get update \
    && apt-get install -y --no-install-recommends $EXTRA_PACKAGES \
        ca-certificates libaom3 libcairo2 libcurl4 libexpat1 libgdk-pixbuf-2.0-0 libglib2.0-0 \
        libgnutls30 libjansson4 libjpeg62-turbo libjxl0.7 liblcms2-2 libmicrohttpd12 libnettle8 \
        libopenjp2-7 libpcre2-8-0 libpq5 libqrencode4 libraw20 librsvg2-2 libspng0 libsqlite3-0 \
        libtiff6 libutf8proc2 libwebp7 libwebpdemux2 \
    && rm -rf /var/lib/apt/lists/* \
    && useradd --system --no-log-init --uid 10001 --user-group --home-dir /nonexistent \
        --shell /usr/sbin/nologin image-cluster-ai \
    && install -d -o image-cluster-ai -g image-cluster-ai /var/cache/image-cluster-ai \
        /var/lib/image-cluster-ai

COPY --from=build /opt/weights/ /usr/local/share/image-cluster-ai/weights/
COPY --from=build /opt/image-cluster-ai/ /usr/local/

# Compiled models are kept in the cache, if it can be written to. They are not part of the image,
# because they suit one kind of processor and one number of threads only. Collections and keys
# cannot be made again, so they have a folder of their own, with the models that the page installs.
ENV ICA_LISTEN=0.0.0.0 \
    ICA_CACHE_DIR=/var/cache/image-cluster-ai \
    ICA_INDEX=/var/cache/image-cluster-ai/index.db \
    ICA_COLLECTIONS=/var/lib/image-cluster-ai/collections \
    ICA_MODELS_DIR=/var/lib/image-cluster-ai/models \
    ICA_KEYS=/var/lib/image-cluster-ai/keys.json
USER 10001:10001
EXPOSE 8001 8082
HEALTHCHECK --interval=10s --timeout=6s --start-period=10s CMD ["image-cluster-ai", "health"]
ENTRYPOINT ["image-cluster-ai"]
CMD ["serve"]
