// Draws the map. Nothing is animated, because an open map must cost next to no CPU.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Link, Resource } from "../api/types";
import { age, compact, rate, words } from "../format";
import { Icon } from "../ui/icon";
import { DashboardLink, iconOf, usePageOf } from "../ui/resource";
import { layout, type Place } from "./layout";

const BOX = { width: 196, height: 58 };
const GAP = { x: 118, y: 22 };
const MARGIN = 26;

const left = (column: number) => MARGIN + column * (BOX.width + GAP.x);
const top = (row: number) => MARGIN + row * (BOX.height + GAP.y);

export function Diagram(props: { resources: Resource[]; links: Link[] }) {
  const frame = useRef<HTMLDivElement>(null);
  const [available, setAvailable] = useState(Infinity);
  const [active, setActive] = useState<string>();
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => setAvailable(entry!.contentRect.width));
    observer.observe(frame.current!);
    return () => observer.disconnect();
  }, []);
  const { places, links, columns, rows } = layout(props.resources, props.links);
  const size = { width: left(columns) - GAP.x + MARGIN, height: top(rows) - GAP.y + MARGIN };
  const zoom = Math.max(0.75, Math.min(1, (available - 1) / size.width));
  const boxes = [...places.values()].sort((a, b) => a.row - b.row || a.column - b.column);
  return (
    <div class="diagram" ref={frame}>
      <div style={{ ...size, zoom }}>
        <svg {...size} aria-hidden="true">
          {links.map((link) => (
            <Edge
              link={link}
              from={places.get(link.From)!}
              to={places.get(link.To)!}
              isShared={links.some((other) => other !== link && other.To === link.To)}
              isDimmed={
                !!active && places.has(active) && active !== link.From && active !== link.To
              }
            />
          ))}
        </svg>
        {boxes.map((place) => (
          <Box key={place.resource.Arn} {...place} onActive={setActive} />
        ))}
        {boxes
          .filter(({ resource }) => resource.Dashboard)
          .map(({ resource, column, row }) => (
            <span
              class="caption"
              style={{ width: BOX.width, left: left(column), top: top(row) + BOX.height }}
            >
              <DashboardLink of={resource} />
            </span>
          ))}
      </div>
    </div>
  );
}

function Edge({
  link,
  from,
  to,
  isShared,
  isDimmed,
}: {
  link: Link;
  from: Place;
  to: Place;
  isShared: boolean;
  isDimmed: boolean;
}) {
  const [x1, y1] = [left(from.column) + BOX.width, top(from.row) + BOX.height / 2];
  const [x2, y2] = [left(to.column) - 2, top(to.row) + BOX.height / 2];
  const bend = (x: number, y: number, toY: number) =>
    `H${x} C${x + 24} ${y} ${x + 8} ${toY} ${x + 34} ${toY}`;
  // Links fan out early and merge late, so each has a level part of its own for its label.
  const lane = top(to.row) + BOX.height + GAP.y / 2;
  const middle =
    to.column === from.column + 1
      ? bend(isShared ? x2 - 42 : x1, y1, y2)
      : `h12 V${lane} H${x2 - 16} V${y2}`;
  const label = isShared ? { x: x1 + 42, y: y1 } : { x: x2 - 46, y: y2 };
  const tone = link.Trouble ? "critical" : link.Rate ? "flowing" : "";
  const filter = link.Filter?.replace(/["{}[\]\s]/g, "").replaceAll(":", "=");
  const caption =
    filter ?? { "dead-letter": "dead letters", scaling: "scales" }[link.Kind as string] ?? "";
  return (
    <g class={`edge ${link.Kind} ${tone}`} opacity={isDimmed ? 0.2 : 1}>
      <title>{[link.Kind, link.Filter, link.Trouble].filter(Boolean).join("\n")}</title>
      <path
        d={`M${x1} ${y1} ${middle} H${x2 - 6}`}
        stroke-width={1.25 + Math.min(2, Math.log10(1 + (link.Rate ?? 0)) / 1.5)}
      />
      <polygon points={`${x2},${y2} ${x2 - 8},${y2 - 4.5} ${x2 - 8},${y2 + 4.5}`} />
      <text {...label} dy={-7} class="rate">
        {link.Trouble ? "failing" : link.Rate ? rate(link.Rate) : ""}
      </text>
      <text {...label} dy={15}>
        {caption.length > 15 ? `${caption.slice(0, 14)}…` : caption}
      </text>
    </g>
  );
}

function Box({ resource, column, row, onActive }: Place & { onActive(arn?: string): void }) {
  const { Arn, Kind, Name, Trouble, Missing } = resource;
  const [enter, leave] = [() => onActive(Arn), () => onActive(undefined)];
  return (
    <a
      class={`box ${Kind} ${Missing ? "missing critical" : (Trouble?.Severity ?? "")}`}
      style={{ ...BOX, left: left(column), top: top(row) }}
      href={usePageOf()(resource)}
      title={`${Kind} ${Name}\n${Trouble?.Summary ?? summary(resource)}`}
      onMouseEnter={enter}
      onFocus={enter}
      onMouseLeave={leave}
      onBlur={leave}
    >
      <Icon name={iconOf(resource)} />
      <strong>{Name}</strong>
      <small>{summary(resource)}</small>
      {Trouble && <span class="badge">{words(Trouble.Code)}</span>}
    </a>
  );
}

export function summary({
  Kind,
  Missing,
  Visible,
  InFlight,
  Delayed,
  OldestTime,
  RateIn,
  Detail,
}: Resource) {
  if (Missing) return "does not exist";
  if (Kind === "queue" && Visible !== undefined) {
    if (Visible) return `${compact(Visible)} waiting · ${age(OldestTime)}`;
    if (InFlight) return `${compact(InFlight)} in flight`;
    return Delayed ? `${compact(Delayed)} delayed` : "empty";
  }
  return [RateIn && rate(RateIn), Detail].filter(Boolean).join(" · ") || Kind.replace("-", " ");
}
