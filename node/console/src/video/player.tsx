// Plays a video stream over HLS.

import type Hls from "hls.js";
import { useEffect, useRef, useState } from "preact/hooks";
import { ApiError, type Client, now } from "../api/client";
import { useApp } from "../state";

const RETRY_MS = 3_000;
/** The longest recording that one click plays. */
const RECORDING_MS = 3_600_000;
/** Live video gets a new session when one expires. */
const SESSION_SECONDS = { live: 900, recording: 7_200 };
/** A camera counts as stopped when its next fragment is this late. */
const OVERDUE_MS = 10_000;
const NO_CAMERA = "No camera is sending. Click the timeline to play a recording.";

declare const HLS_HASH: string;
declare global {
  interface Window {
    Hls?: typeof Hls;
    trustedTypes?: { createPolicy<Rules>(name: string, rules: Rules): Rules };
  }
}

async function loadHls() {
  if (window.Hls) return window.Hls;
  const rules = { createScriptURL: (_: string) => "hls.js" };
  const src = (window.trustedTypes?.createPolicy("player", rules) ?? rules).createScriptURL("");
  await new Promise((onload, reject) => {
    const onerror = () => reject(new ApiError("Unreachable", "The player cannot be loaded.", true));
    const properties = { src, integrity: `sha256-${HLS_HASH}`, onload, onerror };
    document.head.append(Object.assign(document.createElement("script"), properties));
  });
  return window.Hls!;
}

/** The playlist's path. Any node serves it, and the page may connect only to its own. */
async function openSession(client: Client, StreamName: string, from?: number) {
  const TimestampRange = from && {
    StartTimestamp: from / 1_000,
    EndTimestamp: Math.min(now(), from + RECORDING_MS) / 1_000,
  };
  const output = await client.video<{ HLSStreamingSessionURL: string }>(
    "getHLSStreamingSessionURL",
    {
      StreamName,
      PlaybackMode: from ? "ON_DEMAND" : "LIVE",
      HLSFragmentSelector: { FragmentSelectorType: "SERVER_TIMESTAMP", TimestampRange },
      DiscontinuityMode: "ON_DISCONTINUITY",
      DisplayFragmentTimestamp: "ALWAYS",
      MaxMediaPlaylistFragmentResults: from && 5_000,
      Expires: SESSION_SECONDS[from ? "recording" : "live"],
    },
  );
  const { pathname, search } = new URL(output.HLSStreamingSessionURL);
  return pathname + search;
}

/** Reports whether the camera sends. A live session stays open when it stops. */
function watchCamera(hls: Hls, report: (isSending: boolean) => void) {
  let newest = { number: -1, seenAt: 0 };
  hls.on(window.Hls!.Events.LEVEL_LOADED, (_, { details: { endSN, targetduration } }) => {
    if (endSN !== newest.number) newest = { number: endSN, seenAt: performance.now() };
    report(performance.now() - newest.seenAt < targetduration * 1_000 + OVERDUE_MS);
  });
}

/** Plays from a server time, or live without one. */
export function Player({
  name,
  from,
  onPosition,
}: {
  name: string;
  from?: number;
  onPosition(time?: number): void;
}) {
  const { client } = useApp();
  const video = useRef<HTMLVideoElement>(null);
  const [notice, setNotice] = useState("Loading…");
  const [attempt, setAttempt] = useState(0);
  useEffect(() => {
    let hls: Hls | undefined;
    let isOver = false;
    const retry = () =>
      isOver || (document.hidden ? setTimeout(retry, RETRY_MS) : setAttempt(attempt + 1));
    function fail(message: string, isTransient: boolean) {
      setNotice(message);
      if (isTransient) setTimeout(retry, RETRY_MS);
    }
    async function start() {
      const [Hls, url] = await Promise.all([loadHls(), openSession(client, name, from)]);
      if (isOver) return;
      if (!Hls.isSupported()) return fail("This browser cannot play the stream.", false);
      hls = new Hls({ enableWorker: false, backBufferLength: 60 });
      hls.on(Hls.Events.ERROR, (_, { fatal, details }) => {
        if (!fatal) return;
        hls?.stopLoad();
        if (/codec/i.test(details)) fail("This browser cannot play the stream's codec.", false);
        else fail(`Playback has stopped (${details}).`, !from);
      });
      if (!from) watchCamera(hls, (isSending) => setNotice(isSending ? "" : NO_CAMERA));
      video.current!.ontimeupdate = () => onPosition(hls?.playingDate?.getTime());
      hls.loadSource(url);
      hls.attachMedia(video.current!);
      setNotice("");
    }
    start().catch((error: ApiError) => {
      if (error.code !== "ResourceNotFoundException") fail(error.message, error.isTransient);
      else if (from) fail("Nothing was recorded at that time.", false);
      else fail(NO_CAMERA, true);
    });
    return () => {
      isOver = true;
      hls?.destroy();
      hls = undefined;
      onPosition(undefined);
    };
  }, [attempt]);
  return (
    <div class="player">
      <video ref={video} controls={!notice} autoplay muted playsInline />
      {notice && <p role="status">{notice}</p>}
    </div>
  );
}
