// The tour of `millrace dev --demo`, above every page. Steps are ticked by what has happened.

import { useEffect, useState } from "preact/hooks";
import type { Demo, DevNode, DevState } from "./api/types";
import { count } from "./format";
import { href, route } from "./route";
import { useAction, useApp, usePoll } from "./state";
import { Icon } from "./ui/icon";
import { Failure } from "./ui/parts";
import "./styles/tour.css";

const POLL_MS = 2_000;
/** A `dev` without a shop gets one only by a restart. */
const NO_SHOP_POLL_MS = 60_000;
/** So many deliveries after the stop of a node show that the shop goes on. */
const DELIVERIES_MIN = 25;
/** The pages that show the function's error. */
const ERROR_PAGES = ["functions/shop-invoicer", "dead-letters/shop-invoices-dlq"];

export function Tour() {
  const { client } = useApp();
  const dev = usePoll(
    () => client.dev<DevState>("GET", "dev"),
    (data) => (data && !data.Demo ? NO_SHOP_POLL_MS : POLL_MS),
  );
  if (dev.data?.Demo?.Region !== client.region) return null;
  const { Demo, Nodes } = dev.data;
  // The last answer stays after an error, but its count is no longer checked.
  const demo = dev.error ? { ...Demo, Lost: undefined, Obstacle: dev.error.message } : Demo;
  return <Steps key={demo.Run} demo={demo} nodes={Nodes} onChange={dev.refresh} />;
}

function Steps({ demo, ...cluster }: { demo: Demo; nodes: DevNode[]; onChange(): void }) {
  const { page, name } = route();
  const hasSurvived =
    demo.IsCheckedSinceStop && (demo.DeliveredSinceStop ?? 0) >= DELIVERIES_MIN && demo.Lost === 0;
  const steps = stepsOf(demo, {
    hasSeenError: useEver("tour-error", demo.Run, ERROR_PAGES.includes(`${page}/${name}`)),
    hasSurvived: useEver("tour-node", demo.Run, hasSurvived),
  });
  const [title, setTitle] = useState(steps.find((step) => !step.isDone)?.title);
  const step = steps.find((step) => step.title === title);
  const next = steps.find((other) => !other.isDone);
  return (
    <section class="tour" aria-label="Tour">
      <div class="stack">
        <div class="row">
          <h2>Tour</h2>
          {steps.map((one, index) => (
            <button
              aria-pressed={one === step}
              onClick={() => setTitle(one === step ? undefined : one.title)}
            >
              {one.isDone ? (
                <span class="ok toned" role="img" aria-label="Done:">
                  <Icon name="ok" />
                </span>
              ) : (
                `${index + 1}.`
              )}{" "}
              {one.title}
            </button>
          ))}
        </div>
        {step && (
          <div class="row">
            <p class="grow">{step.isDone ? step.lesson : step.task}</p>
            {step === steps.at(-1) && <NodeSwitch {...cluster} />}
            {step.isDone && (
              <button class="primary" onClick={() => setTitle(next?.title)}>
                {next ? "Next" : "Finish"}
              </button>
            )}
          </div>
        )}
      </div>
      <Counts demo={demo} />
    </section>
  );
}

/** Whether this tab has ever seen the condition hold during this run of the shop. */
function useEver(key: string, run: string, isSo: boolean) {
  useEffect(() => void (isSo && sessionStorage.setItem(key, run)), [isSo]);
  return isSo || sessionStorage.getItem(key) === run;
}

function stepsOf(demo: Demo, seen: { hasSeenError: boolean; hasSurvived: boolean }) {
  const link = (page: string, name: string) => <a href={href(page, name)}>{name}</a>;
  const since = demo.DeliveredSinceStop;
  const group = {
    title: "Free the stuck group",
    isDone: demo.IsReleased,
    task: (
      <>
        One customer's payments have stopped, while all others go through. Open{" "}
        {link("queues", "shop-payments.fifo")}, find the group that is held, and release it.
      </>
    ),
    lesson: "One payment had hung, and its group waited behind it. Now they go through, in order.",
  };
  const invoices = {
    title: "Find why the function fails",
    isDone: seen.hasSeenError,
    task: (
      <>
        Some orders get no invoice. Look for the error on the function{" "}
        {link("functions", "shop-invoicer")}, or on its dead letters in{" "}
        {link("dead-letters", "shop-invoices-dlq")}.
      </>
    ),
    lesson:
      "Look for the KeyError: the function knows no VAT for the country CH. " +
      "Such an order fails twice, and becomes a dead letter after 20 seconds.",
  };
  const letter = {
    title: "Mend a dead letter",
    isDone: demo.IsRepaired,
    task: (
      <>
        Orders without a postcode cannot be shipped. Open{" "}
        {link("dead-letters", "shop-shipping-dlq")}, tick one, and choose Redrive. Edit its body to
        add a postcode, or it will die again.
      </>
    ),
    lesson: "The edited order went back to its queue, and was shipped. The others stayed.",
  };
  const node = {
    title: "Stop a node",
    isDone: seen.hasSurvived,
    task:
      since === undefined
        ? "Every message is on at least two of the three nodes. Stop one, and watch the lost count."
        : `Messages delivered since the stop: ${count(since)}. Watch the lost count.`,
    lesson: (
      <>
        The shop went on, and the stop lost nothing. The count is real: it rises if you purge a
        queue that has messages, such as {link("queues", "shop-shipping-dlq")}.
      </>
    ),
  };
  return demo.HasFunction ? [group, invoices, letter, node] : [group, letter, node];
}

function NodeSwitch({ nodes, onChange }: { nodes: DevNode[]; onChange(): void }) {
  const { client } = useApp();
  const action = useAction();
  const { Id, Running } = nodes.find((node) => !node.Running) ?? nodes[1]!;
  const change = () => client.dev("POST", `dev/nodes/${Id}/${Running ? "stop" : "start"}`);
  return (
    <>
      <button disabled={action.busy} onClick={() => action.run(() => change().then(onChange))}>
        {Running ? "Stop" : "Start"} node {Id}
      </button>
      <Failure error={action.error} />
    </>
  );
}

function Counts({ demo }: { demo: Demo }) {
  const { Lost } = demo;
  const figure = (label: string, value: string, hint: string, tone = "") => (
    <div title={hint} role="group" aria-label={label}>
      <dt>{label}</dt>
      <dd class={tone && `${tone} toned`}>{value}</dd>
    </div>
  );
  return (
    <dl>
      {figure("Acknowledged", count(demo.Acknowledged), "An order counts once for each queue.")}
      {figure("Delivered", count(demo.Delivered), "The shop's consumers got these.")}
      {figure("On their way", count(demo.Pending), "Waiting, held, or dead letters.")}
      {demo.Expired > 0 && figure("Expired", count(demo.Expired), "These waited for an hour.")}
      {figure("Duplicates", count(demo.Duplicates), "The shop's consumers got these again.")}
      {Lost === undefined
        ? figure("Lost", "unknown", demo.Obstacle ?? "The check has not finished.", "warning")
        : figure("Lost", count(Lost), "Not delivered, and in no queue.", Lost ? "critical" : "ok")}
    </dl>
  );
}
