# An image with `highwater` for CI, made from a release's folder:
#   TARGET_CC=musl-gcc cargo xtask binary --target x86_64-unknown-linux-musl
#   docker build --file Containerfile target/archives/highwater-x86_64-unknown-linux-musl
FROM alpine:3
COPY highwater /usr/local/bin/
COPY LICENSE-APACHE LICENSE-MIT NOTICES.txt /usr/share/doc/highwater/
