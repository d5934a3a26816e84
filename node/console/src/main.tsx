// The frame around all pages: navigation, region, theme and user.

import { type ComponentType, render } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { Client } from "./api/client";
import { compact, nameOf, sum } from "./format";
import { Application } from "./pages/application";
import { Cluster } from "./pages/cluster";
import { DeadLetters } from "./pages/dead-letters";
import { DevTools } from "./pages/dev";
import {
  Applications,
  DeadLetterQueues,
  MessageSources,
  Queues,
  Streams,
  Topics,
  VideoStreams,
} from "./pages/lists";
import { MapPage } from "./pages/map";
import { Messages } from "./pages/messages";
import { Queue } from "./pages/queue";
import { Stream } from "./pages/stream";
import { Topic } from "./pages/topic";
import { VideoStream } from "./pages/video";
import { href, route, useRoute } from "./route";
import { forget, restore, SignIn, type User } from "./sign-in";
import { App, periodFor, useApp, usePoll } from "./state";
import { Icon, type IconName } from "./ui/icon";
import "uplot/dist/uPlot.min.css";
import "./styles/base.css";
import "./styles/parts.css";
import "./styles/graphics.css";

interface Section {
  page: string;
  title: string;
  icon: IconName;
  All: ComponentType;
  One?: ComponentType<{ name: string }>;
}

// prettier-ignore
const SECTIONS: Section[] = [
  { page: "map", title: "Map", icon: "map", All: MapPage },
  { page: "queues", title: "Queues", icon: "queue", All: Queues, One: Queue },
  { page: "topics", title: "Topics", icon: "topic", All: Topics, One: Topic },
  { page: "streams", title: "Streams", icon: "stream", All: Streams, One: Stream },
  { page: "video-streams", title: "Video", icon: "video-stream", All: VideoStreams,
    One: VideoStream },
  { page: "applications", title: "Analytics", icon: "application", All: Applications,
    One: Application },
  { page: "messages", title: "Messages", icon: "messages", All: MessageSources, One: Messages },
  { page: "dead-letters", title: "Dead letters", icon: "dead-letters", All: DeadLetterQueues,
    One: DeadLetters },
  { page: "cluster", title: "Cluster", icon: "cluster", All: Cluster },
  { page: "dev", title: "Dev tools", icon: "dev", All: DevTools },
];

function Console({ restored }: { restored?: User }) {
  const [user, setUser] = useState(restored);
  const { region } = useRoute();
  function signOut() {
    forget();
    setUser(undefined);
  }
  return user ? <Frame key={region} {...user} onSignOut={signOut} /> : <SignIn onUser={setUser} />;
}

function Frame({ credentials, session, onSignOut }: User & { onSignOut(): void }) {
  const { region, page, name, params } = route();
  const client = useMemo(() => new Client(credentials, region, onSignOut), []);
  const overview = usePoll(
    () => client.admin("GetOverview", {}),
    (data) => periodFor(data?.Resources.length),
  );
  const sections = SECTIONS.filter(({ page }) => page !== "dev" || session.Dev);
  const { All, One } = sections.find((section) => section.page === page) ?? sections[0]!;
  const main = useRef<HTMLElement>(null);
  const view = [page, name, params.after].join("/");
  useLayoutEffect(() => main.current!.focus(), [view]);
  return (
    <App.Provider value={{ client, session, overview }}>
      <Sidebar sections={sections} onSignOut={onSignOut} />
      <main ref={main} key={view} class="stack" tabIndex={-1}>
        {name && One ? <One name={name} /> : <All />}
      </main>
    </App.Provider>
  );
}

function Sidebar({ sections, onSignOut }: { sections: Section[]; onSignOut(): void }) {
  const { session, overview } = useApp();
  const { region, page: current } = route();
  const regions = [...new Set([region, ...(overview.data?.Regions ?? [])])].sort();
  const dead = sum(
    overview.data?.Resources.filter((row) => row.IsDeadLetterQueue).map((row) => row.Visible) ?? [],
  );
  return (
    <aside>
      <div class="brand row">
        <img src="icon.svg" alt="" width="28" height="28" />
        <span class="grow" title={`Version ${session.Version}`}>
          Millrace
        </span>
        <button class="link" aria-label="Switch theme" title="Switch theme" onClick={switchTheme}>
          <Icon name="theme" />
        </button>
      </div>
      <nav class="grow">
        {sections.map(({ page, title, icon }) => (
          <a href={href(page)} aria-current={page === current && "page"}>
            <Icon name={icon} />
            {title}
            {page === "dead-letters" && dead > 0 && (
              <span class="badge warning" aria-hidden="true">
                {compact(dead)}
              </span>
            )}
          </a>
        ))}
      </nav>
      <label>
        Region
        <select
          value={region}
          onChange={(event) => (location.hash = `#/${event.currentTarget.value}/${current}`)}
        >
          {regions.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      </label>
      <div class="user">
        <strong title={session.Arn}>
          {session.Auth === "off" ? "Access control is off" : nameOf(session.Arn)}
        </strong>
        <div class="muted">Account {session.Account}</div>
        <button class="link" onClick={onSignOut}>
          {session.Auth === "off" ? "Use another key" : "Sign out"}
        </button>
      </div>
    </aside>
  );
}

const { style } = document.documentElement;
style.colorScheme = localStorage.getItem("theme") ?? "";

function switchTheme() {
  const isDark = style.colorScheme
    ? style.colorScheme === "dark"
    : matchMedia("(prefers-color-scheme: dark)").matches;
  style.colorScheme = isDark ? "light" : "dark";
  localStorage.setItem("theme", style.colorScheme);
}

addEventListener("keydown", (event) => {
  if (event.key !== "/" || (event.target as Element).closest("input, textarea, dialog")) return;
  event.preventDefault();
  document.querySelector<HTMLElement>("[type=search], [role=search] input")?.focus();
});

render(<Console restored={await restore()} />, document.getElementById("app")!);
