// Signing in. A long-term secret signs one call for temporary credentials, and is never stored or
// sent. The temporary ones stay in the tab's session storage.

import { Client } from "./api/client";
import type { Credentials } from "./api/signature";
import type { Session } from "./api/types";
import { route } from "./route";
import { submitted, useAction } from "./state";
import { Failure } from "./ui/parts";

const STORAGE_KEY = "credentials";
/** What a cluster without access control is called with. */
const ANYONE = { AccessKeyId: "console", SecretAccessKey: "console" };

export interface User {
  credentials: Credentials;
  session: Session;
}

async function identify(credentials: Credentials): Promise<User> {
  return {
    credentials,
    session: await new Client(credentials, route().region).admin("GetSession", {}),
  };
}

/** The tab's user, unless they must sign in. */
export async function restore() {
  const stored = sessionStorage.getItem(STORAGE_KEY);
  const user = await identify(stored ? JSON.parse(stored) : ANYONE).catch(() => undefined);
  return stored || user?.session.Auth === "off" ? user : undefined;
}

export const forget = () => sessionStorage.removeItem(STORAGE_KEY);

async function signIn({ key = "", secret = "", token = "" }) {
  const user = await identify({
    AccessKeyId: key.trim(),
    SecretAccessKey: secret.trim(),
    SessionToken: token.trim(),
  });
  if (user.session.Auth === "off") {
    user.credentials.SecretAccessKey = ANYONE.SecretAccessKey;
  } else if (!user.credentials.SessionToken) {
    const client = new Client(user.credentials, route().region);
    user.credentials = (
      await client.query<{ Credentials: Credentials }>("sts", "GetSessionToken", {})
    ).Credentials;
  }
  sessionStorage.setItem(STORAGE_KEY, JSON.stringify(user.credentials));
  return user;
}

export function SignIn({ onUser }: { onUser(user: User): void }) {
  const action = useAction();
  return (
    <main class="sign-in">
      <form
        class="card stack"
        onSubmit={submitted((fields) => action.run(() => signIn(fields).then(onUser)))}
      >
        <img src="icon.svg" alt="" width="44" height="44" />
        <h1>Sign in to Millrace</h1>
        <p class="muted">
          Use an access key of this cluster. The console can do only what that key may do.
        </p>
        <label>
          Access key ID
          <input name="key" required autofocus autocomplete="username" />
        </label>
        <label>
          Secret access key
          <input name="secret" type="password" required autocomplete="current-password" />
        </label>
        <details>
          <summary>I have temporary credentials</summary>
          <label>
            Session token
            <input name="token" autocomplete="off" />
          </label>
        </details>
        <Failure error={action.error} title="You are not signed in" />
        <button class="primary" disabled={action.busy}>
          Sign in
        </button>
        {!isSecureContext && (
          <p class="warning toned">
            This connection is not encrypted. Use HTTPS unless you trust the network.
          </p>
        )}
      </form>
    </main>
  );
}
