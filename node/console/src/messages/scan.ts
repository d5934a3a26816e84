// Pages through the messages that match a search.

import { useEffect, useRef, useState } from "preact/hooks";
import { sleep } from "../api/client";
import type { Message, Peek } from "../api/types";
import { useApp } from "../state";

export const PAGE = 50;
/** The most messages that are held, and the most characters in their bodies. */
export const HELD_MAX = 10_000;
const CHARACTERS_MAX = 64 << 20;
/** A scan pauses after this many calls, and the user can continue it. */
const CALLS_MAX = 50;
const FOLLOWED_MAX = 500;

/** `input` must not change. */
export function useScan(input: Peek, isFollowing: boolean) {
  const { client } = useApp();
  const [wanted, setWanted] = useState({ messages: PAGE });
  const [status, setStatus] = useState<{ busy?: boolean; error?: Error }>({ busy: true });
  const scan = useRef({
    messages: [] as Message[],
    scanned: 0,
    atEnd: false,
    token: undefined as string | undefined,
  }).current;
  const isFull = () =>
    scan.messages.length >= HELD_MAX ||
    scan.messages.reduce((total, { Body }) => total + Body.length, 0) > CHARACTERS_MAX;

  useEffect(() => {
    let isCancelled = false;
    async function run() {
      // JSON turns NaN into null, which would select the messages of all times.
      if (Object.values(input).some(Number.isNaN))
        throw new Error("A time in the search is not valid. Write it as 2026-01-31T12:00:00Z.");
      for (let calls = 0; !isCancelled; calls++) {
        const missing = isFollowing ? FOLLOWED_MAX : wanted.messages - scan.messages.length;
        if (!isFollowing && (missing <= 0 || scan.atEnd || calls === CALLS_MAX || isFull()))
          return setStatus({});
        setStatus({ busy: true });
        if (isFollowing && calls) await sleep(scan.atEnd ? 1_000 : 100);
        if (isFollowing && calls && document.hidden) continue;
        const page = await client.admin("PeekMessages", {
          ...input,
          Limit: Math.min(missing, 1_000),
          NextToken: scan.token,
        });
        if (isCancelled) return;
        scan.messages = [...scan.messages, ...page.Messages].slice(isFollowing ? -FOLLOWED_MAX : 0);
        scan.scanned += page.Scanned;
        while (isFollowing && isFull()) scan.messages.shift();
        scan.atEnd = page.AtEnd;
        scan.token = page.NextToken;
      }
    }
    run().catch((error) => isCancelled || setStatus({ error }));
    return () => void (isCancelled = true);
  }, [wanted, isFollowing]);

  const load = (more: number) => setWanted({ messages: scan.messages.length + more });
  return { ...scan, ...status, isFull: isFull(), load };
}
