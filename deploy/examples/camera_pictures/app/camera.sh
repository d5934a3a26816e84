#!/bin/bash
# A synthetic camera: camera.sh STREAM SECONDS. The square in its corner gets brighter each second.
# For a real one, use `millrace video put STREAM rtsp://...`.
set -eo pipefail

scene="testsrc2=size=320x240:rate=10[scene]"
clock="color=size=32x32:rate=10,format=yuv420p,geq=lum='30+10*mod(floor(T),20)':cb=128[clock]"

# There is a key frame each second. The cluster limits stop ffmpeg from cutting between them.
ffmpeg -v error -re -f lavfi -i "$scene;$clock;[scene][clock]overlay=x=288" -t "$2" \
    -c:v libx264 -preset ultrafast -tune zerolatency -g 10 \
    -f matroska -cluster_size_limit 20M -cluster_time_limit 10000 - |
    "${MILLRACE:-millrace}" video put "$1" - --output json
