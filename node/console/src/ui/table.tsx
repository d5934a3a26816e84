// A table that sorts, and shows long lists a part at a time.

import type { ComponentChildren as Children } from "preact";
import { useState } from "preact/hooks";
import { count } from "../format";
import { route, setParams } from "../route";

export interface Column<Row> {
  title: string;
  header?: Children;
  cell(row: Row): Children;
  /** `wide` takes the remaining width and cuts its text off. */
  class?: "number" | "wide" | "wrap";
  /** The first click on the header puts the lowest key first. */
  sortKey?(row: Row): number | string;
}

export function numeric<Row>(
  title: string,
  value: (row: Row) => number | undefined,
  format = count,
): Column<Row> {
  return {
    title,
    class: "number",
    cell: (row) => <span class={value(row) ? "" : "muted"}>{format(value(row))}</span>,
    sortKey: (row) => -(value(row) ?? -1),
  };
}

export function Table<Row>(props: {
  rows: Row[];
  columns: (Column<Row> | false)[];
  empty: Children;
  rowKey?(row: Row): string;
  pageRows?: number;
}) {
  const [limit, setLimit] = useState(props.pageRows ?? 100);
  if (!props.rows.length) return <p class="empty">{props.empty}</p>;
  const columns = props.columns.filter((column) => column !== false);
  const { sort, reverse } = route().params;
  const key = columns.find((column) => column.title === sort)?.sortKey;
  const order = reverse ? -1 : 1;
  const rows = key
    ? props.rows.toSorted((a, b) => order * (Number(key(a) > key(b)) - Number(key(a) < key(b))))
    : props.rows;

  function header(column: Column<Row>) {
    const isSorted = column.title === sort;
    const direction = (column.class === "number") === !reverse ? "descending" : "ascending";
    const choose = () =>
      setParams({ sort: column.title, reverse: isSorted && !reverse ? "1" : "" });
    return (
      <th class={column.class} aria-sort={isSorted ? direction : undefined}>
        {column.sortKey ? (
          <button class="link" onClick={choose}>
            {column.title}
          </button>
        ) : (
          (column.header ?? column.title)
        )}
      </th>
    );
  }

  return (
    <div class="scroll">
      <table>
        <thead>
          <tr>{columns.map(header)}</tr>
        </thead>
        <tbody>
          {rows.slice(0, limit).map((row) => (
            <tr key={props.rowKey?.(row)}>
              {columns.map((column) => (
                <td class={column.class}>{column.cell(row)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > limit && (
        <p class="note">
          {count(limit)} of {count(rows.length)} ·{" "}
          <button type="button" class="link" onClick={() => setLimit(limit + 100)}>
            Show more
          </button>
        </p>
      )}
    </div>
  );
}
