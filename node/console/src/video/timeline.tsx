// Shows when a video stream has recordings, and chooses where to play. Times are server times.

import { useRef, useState } from "preact/hooks";
import { type Client, now } from "../api/client";
import { bytes, plural, sum, time } from "../format";
import { hrefWith, route, setParams } from "../route";
import { useApp, usePoll } from "../state";
import { Card, Loaded } from "../ui/parts";

/** The widths of the timeline, in milliseconds. */
const ZOOMS = new Map([
  ["5m", 300_000],
  ["1h", 3_600_000],
  ["6h", 21_600_000],
]);
/** A shorter pause between fragments is not drawn as a gap. */
const GAP_MS = 2_000;
/** A fragment is listed when it ends, which can be this long after its time. */
const LATE_MS = 60_000;
const STEPS: Record<string, number> = { ArrowLeft: -0.02, ArrowRight: 0.02 };

interface Span {
  start: number;
  end: number;
}
type Fragment = Span & { size: number };

interface Listing {
  Fragments: {
    ServerTimestamp: number;
    FragmentLengthInMilliseconds: number;
    FragmentSizeInBytes: number;
  }[];
  NextToken?: string;
}

/** A parameter of the URL, in milliseconds since 1970. */
export const timeParam = (name: string) =>
  Number(route().params[name]?.match(/^\d{1,13}$/)) || undefined;

async function listFragments(client: Client, StreamName: string, { start, end }: Span) {
  const TimestampRange = { StartTimestamp: start / 1_000, EndTimestamp: end / 1_000 };
  const FragmentSelector = { FragmentSelectorType: "SERVER_TIMESTAMP", TimestampRange };
  const fragments: Fragment[] = [];
  let page: Listing | undefined;
  do {
    const input = { StreamName, FragmentSelector, MaxResults: 1_000, NextToken: page?.NextToken };
    page = await client.video<Listing>("listFragments", input);
    for (const row of page.Fragments) {
      const start = Math.round(row.ServerTimestamp * 1_000);
      fragments.push({
        start,
        end: start + row.FragmentLengthInMilliseconds,
        size: row.FragmentSizeInBytes,
      });
    }
  } while (page.NextToken);
  return fragments.sort((a, b) => a.start - b.start);
}

function merge(fragments: Fragment[]) {
  const spans: Span[] = [];
  for (const { start, end } of fragments) {
    const last = spans.at(-1);
    if (last && start <= last.end + GAP_MS) last.end = Math.max(last.end, end);
    else spans.push({ start, end });
  }
  return spans;
}

interface Props {
  name: string;
  /** The time of the frame that the player shows. */
  position?: number;
}

export function Timeline(props: Props) {
  const zoom = [...ZOOMS.keys()].find((name) => name === route().params.zoom) ?? "5m";
  const [width, end] = [ZOOMS.get(zoom)!, timeParam("end")];
  const endAt = (time: number) => setParams({ end: time < now() ? String(time) : undefined });
  const actions = (
    <>
      <input
        type="datetime-local"
        aria-label="Go to a time"
        onChange={(event) => endAt(Date.parse(event.currentTarget.value) + width / 2)}
      />
      <button onClick={() => endAt((end ?? now()) - width)}>Earlier</button>
      <button disabled={!end} onClick={() => endAt(end! + width)}>
        Later
      </button>
      <span class="tabs">
        {[...ZOOMS.keys()].map((name) => (
          <a href={hrefWith({ zoom: name })} aria-current={name === zoom}>
            {name}
          </a>
        ))}
      </span>
    </>
  );
  return (
    <Card title="Timeline" actions={actions}>
      <Track key={`${width} ${end}`} {...props} width={width} fixedEnd={end} />
    </Card>
  );
}

function Track({ name, position, width, fixedEnd }: Props & { width: number; fixedEnd?: number }) {
  const { client } = useApp();
  const known = useRef({ start: 0, end: 0, fragments: [] as Fragment[] });
  /** Lists only what is new since the last call. */
  async function update() {
    const end = fixedEnd ?? now();
    const start = end - width;
    const since = Math.max(start, known.current.end - LATE_MS);
    const kept = known.current.fragments.filter((old) => old.start >= start && old.start < since);
    const added = await listFragments(client, name, { start: since, end });
    return (known.current = { start, end, fragments: kept.concat(added) });
  }
  return (
    <Loaded from={usePoll(update)}>{(listed) => <Bar {...listed} position={position} />}</Loaded>
  );
}

function Bar({
  start,
  end,
  fragments,
  position,
}: Span & { fragments: Fragment[]; position?: number }) {
  const [hovered, setHovered] = useState<number>();
  const percent = (ms: number) => `${(100 * ms) / (end - start)}%`;
  const current = position ?? timeParam("at") ?? end;
  function timeAt(event: MouseEvent) {
    const { left, width } = (event.currentTarget as Element).getBoundingClientRect();
    return start + ((event.clientX - left) / width) * (end - start);
  }
  /** A time in a gap plays the next recording, or else the last one. */
  function play(time: number) {
    const next = fragments.find((fragment) => fragment.end > time) ?? merge(fragments).at(-1);
    if (next) setParams({ at: String(next.start) });
  }
  function step({ key }: KeyboardEvent) {
    if (!STEPS[key]) return;
    const time = current + STEPS[key] * (end - start);
    const earlier = fragments.findLast((fragment) => fragment.start <= time);
    play(time < current && earlier ? earlier.start : time);
  }
  const total = `${plural(fragments.length, "fragment")}, ${bytes(sum(fragments.map(({ size }) => size)))}`;
  return (
    <div class="timeline">
      <svg
        role="slider"
        tabindex={0}
        aria-label="Play from"
        aria-valuemin={start}
        aria-valuemax={end}
        aria-valuenow={current}
        aria-valuetext={time(current)}
        onClick={(event) => play(timeAt(event))}
        onKeyDown={step}
        onMouseMove={(event) => setHovered(timeAt(event))}
        onMouseLeave={() => setHovered(undefined)}
      >
        {merge(fragments).map((span) => (
          <rect
            x={percent(span.start - start)}
            width={percent(span.end - span.start)}
            height="100%"
          />
        ))}
        {position && (
          <line x1={percent(position - start)} x2={percent(position - start)} y2="100%" />
        )}
      </svg>
      <p class="row muted">
        <span>{time(start)}</span>
        <span>{hovered ? time(hovered) : total}</span>
        <span>{time(end)}</span>
      </p>
    </div>
  );
}
