# docker build -t tenon -f tools/docker/Dockerfile . && docker run --rm -v "$PWD:/models" tenon check model.fsp
FROM debian:bookworm AS build
# ./dev fetches GCC and CMake with micromamba, since Debian's are too old.
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/micromamba
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates
COPY . /source
WORKDIR /source
RUN ./dev optimized --version && build/toolchain/bin/cmake --install build/optimized --prefix /opt/tenon --strip

FROM debian:bookworm-slim
RUN apt-get update && apt-get install -y --no-install-recommends libz3-4 libcgraph6 && rm -rf /var/lib/apt/lists/*
COPY --from=build /opt/tenon /usr/local
WORKDIR /models
ENTRYPOINT ["tenon"]
CMD ["--help"]
