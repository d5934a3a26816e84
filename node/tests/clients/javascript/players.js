"use strict";
/**
 * Plays session URLs in Chromium, for video/players.py. Each line of input is a list of goals:
 * `{url, seconds}`, or `{url}` to play quickly to the end. Each line of output has the players'
 * states once all goals are reached. A player stays open between lines.
 */

const { once } = require("node:events");
const http = require("node:http");
const readline = require("node:readline");
const { launch } = require("./chromium");

/** Runs in the page. */
async function reach({ url, seconds }) {
  const video = (window.videos[url] ??= document.createElement("video"));
  if (!video.isConnected) {
    document.body.append(video);
    Object.assign(video, { muted: true, defaultPlaybackRate: seconds ? 1 : 2, width: 80 });
    video.oncanplay = () => video.play();
    if (url.includes("/hls/")) {
      const player = new Hls();
      player.on(Hls.Events.ERROR, (_, error) => (video.fault ||= error.fatal && error.details));
      player.loadSource(url);
      player.attachMedia(video);
    } else {
      const player = dashjs.MediaPlayer().create();
      player.on("error", ({ error }) => (video.fault = error.message));
      player.on("playbackEnded", () => (video.isOver = true));
      player.initialize(video, url, true);
    }
  }
  const isThere = () => video.currentTime >= seconds && video.readyState >= video.HAVE_FUTURE_DATA;
  const deadline = Date.now() + 90_000;
  while (!(seconds ? isThere() : video.ended || video.isOver) && !video.fault && !video.error) {
    if (Date.now() > deadline) video.fault = "stalled";
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  const { buffered } = video;
  return {
    fault: video.error?.message || video.fault || null,
    seconds: video.currentTime,
    width: video.videoWidth,
    frames: video.getVideoPlaybackQuality().totalVideoFrames,
    hasAudio: video.webkitAudioDecodedByteCount > 0,
    buffered: Array.from(buffered, (_, index) => [buffered.start(index), buffered.end(index)]),
  };
}

async function main() {
  // The page has an origin of its own, so the players need CORS.
  const site = http.createServer((_, reply) => reply.end("<html><script>videos = {}</script>"));
  await once(site.listen(0, "127.0.0.1").unref(), "listening");
  const browser = await launch();
  const page = await browser.newPage();
  await page.goto(`http://127.0.0.1:${site.address().port}/`);
  for (const name of ["hls.js", "dashjs"]) await page.addScriptTag({ path: require.resolve(name) });
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const states = JSON.parse(line).map((goal) => page.evaluate(reach, goal));
    console.log(JSON.stringify(await Promise.all(states)));
  }
  await browser.close();
}

main();
