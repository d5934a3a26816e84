// What died, where, when and why?

import { type Client, now } from "../api/client";
import type { DeadLetterSummary } from "../api/types";
import { count, plural, sum, time } from "../format";
import { Browser } from "../messages/browser";
import { peekCommand } from "../messages/filters";
import { href, hrefWith } from "../route";
import { useApp, useArn, usePoll } from "../state";
import { Card, Loaded, Page } from "../ui/parts";
import { ArnLink } from "../ui/resource";
import { Table } from "../ui/table";

const CALLS_MAX = 20;
const HOUR_MS = 3_600_000;

type Group = DeadLetterSummary["Groups"][number];

async function summarize(client: Client, Arn: string) {
  const groups = new Map<string, Group>();
  let NextToken: string | undefined;
  for (let calls = 0; calls === 0 || (NextToken && calls < CALLS_MAX); calls++) {
    const page = await client.admin("SummarizeDeadLetters", { Arn, NextToken });
    for (const group of page.Groups) {
      const key = JSON.stringify([group.SourceArn, group.Cause, group.HourTime]);
      groups.set(key, { ...group, Count: group.Count + (groups.get(key)?.Count ?? 0) });
    }
    NextToken = page.NextToken;
  }
  const rows = [...groups.values()].sort(
    (a, b) => (b.HourTime ?? 0) - (a.HourTime ?? 0) || b.Count - a.Count,
  );
  return {
    rows,
    total: sum(rows.map((row) => row.Count)),
    isCutShort: !!NextToken,
    countedAt: now(),
  };
}

function only({ SourceArn, Cause, HourTime }: Group) {
  const after = (ms: number) => (HourTime ? new Date(HourTime + ms).toISOString() : "");
  return hrefWith({
    source: SourceArn,
    cause: Cause,
    "dead-since": after(0),
    "dead-until": after(HOUR_MS),
  });
}

export function DeadLetters({ name }: { name: string }) {
  const { client } = useApp();
  const arn = useArn("queue", name);
  const summary = usePoll(() => summarize(client, arn), null);
  return (
    <Page
      title={name}
      parent={["Dead letters", href("dead-letters")]}
      command={peekCommand("queue", name)}
      actions={
        <a class="button" href={href("queues", name)}>
          Open the queue
        </a>
      }
    >
      <Loaded from={summary}>
        {({ rows, total, isCutShort, countedAt }) => (
          <Card
            title={`${isCutShort ? "The first " : ""}${plural(total, "dead letter")}`}
            actions={<span class="muted">Counted on {time(countedAt)}</span>}
          >
            <Table
              rows={rows}
              pageRows={6}
              empty="The queue is empty."
              columns={[
                {
                  title: "Source",
                  cell: (row) =>
                    row.SourceArn ? <ArnLink arn={row.SourceArn} /> : "sent here directly",
                },
                { title: "Cause", cell: (row) => row.Cause ?? "–" },
                { title: "In the hour from", cell: (row) => time(row.HourTime) },
                {
                  title: "Share",
                  class: "wide",
                  cell: (row) => <progress max={total} value={row.Count} />,
                },
                { title: "Count", class: "number", cell: (row) => count(row.Count) },
                { title: "", cell: (row) => row.SourceArn && <a href={only(row)}>Show these</a> },
              ]}
            />
          </Card>
        )}
      </Loaded>
      <Browser kind="queue" name={name} onChange={summary.refresh} />
    </Page>
  );
}
