// What all pages share, and the hooks that load data and run actions.

import { createContext } from "preact";
import { useContext, useEffect, useState } from "preact/hooks";
import { type Client, isDenied } from "./api/client";
import type { Overview, Session } from "./api/types";

const POLL_MS = 3_000;

export interface Polled<T> {
  data?: T;
  error?: Error;
  refresh(): void;
}

export const App = createContext<{ client: Client; session: Session; overview: Polled<Overview> }>(
  null!,
);
export const useApp = () => useContext(App);

const SERVICES = { queue: "sqs", topic: "sns", stream: "kinesis" };
/** The kinds of resources that hold messages. */
export type Source = keyof typeof SERVICES;

export function useArn(kind: Source, name: string) {
  const { client, session } = useApp();
  const partition = session.Arn.split(":")[1];
  const resource = kind === "stream" ? `stream/${name}` : name;
  return `arn:${partition}:${SERVICES[kind]}:${client.region}:${session.Account}:${resource}`;
}

/** Loads a value again and again while the tab is visible. After an error the last value stays,
 * unless access was denied. With `null` as the period, it loads only once. */
export function usePoll<T>(
  load: () => Promise<T>,
  periodMs: number | null | ((data?: T) => number) = POLL_MS,
): Polled<T> {
  const [state, setState] = useState<{ data?: T; error?: Error }>({});
  const [round, setRound] = useState(0);
  useEffect(() => {
    const ended = new AbortController();
    const { signal } = ended;
    async function poll() {
      if (signal.aborted) return;
      if (document.hidden)
        return document.addEventListener("visibilitychange", poll, { once: true, signal });
      const result: typeof state = await load().then(
        (data) => ({ data }),
        (error) => ({ error }),
      );
      if (signal.aborted) return;
      // Each denial is audited, so do not repeat it.
      if (isDenied(result.error)) return setState(result);
      setState(({ data }) => ({ data, ...result }));
      if (periodMs)
        setTimeout(poll, typeof periodMs === "number" ? periodMs : periodMs(result.data));
    }
    poll();
    return () => ended.abort();
  }, [round]);
  return { ...state, refresh: () => setRound((round) => round + 1) };
}

/** A period that grows with the size of what is polled, so that polling stays cheap. */
export const periodFor = (resources = 0) => Math.min(60_000, Math.max(POLL_MS, 8 * resources));

/** Runs what the user asked for, and keeps its error. */
export function useAction() {
  const [state, setState] = useState<{ busy?: boolean; error?: Error }>({});
  function run(action: () => Promise<unknown>) {
    setState({ busy: true });
    action().then(
      () => setState({}),
      (error) => setState({ error }),
    );
  }
  return { ...state, run };
}

/** The submit handler for a form, which passes on its fields. */
export const submitted = (handle: (fields: Record<string, string>) => void) => (event: Event) => {
  event.preventDefault();
  handle(
    Object.fromEntries(new FormData(event.currentTarget as HTMLFormElement)) as Record<
      string,
      string
    >,
  );
};
