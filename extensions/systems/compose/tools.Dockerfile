# The image with which tabletproof injects faults into the containers of a compose file.
# TABLETPROOF_BASE_IMAGE chooses another base: one of Debian or Ubuntu, or any that has these programs already.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
RUN for program in nft socat mkfs.ext4 losetup perl; do command -v "$program" || missing=yes; done; \
    [ -z "$missing" ] || { apt-get update \
      && apt-get install -y --no-install-recommends nftables socat e2fsprogs mount perl-base \
      && rm -rf /var/lib/apt/lists/*; }
