// What is in this queue, archive or stream?

import { Browser } from "../messages/browser";
import { peekCommand } from "../messages/filters";
import { SendButton } from "../messages/send";
import { href, route } from "../route";
import { Page } from "../ui/parts";

export function Messages({ name }: { name: string }) {
  const given = route().params.kind;
  const kind = given === "topic" || given === "stream" ? given : "queue";
  const actions = (
    <>
      <a class="button" href={href(`${kind}s`, name)}>
        Open the {kind}
      </a>
      <SendButton kind={kind} name={name} />
    </>
  );
  return (
    <Page
      title={name}
      parent={["Messages", href("messages")]}
      command={peekCommand(kind, name)}
      actions={actions}
    >
      <Browser kind={kind} name={name} />
    </Page>
  );
}
