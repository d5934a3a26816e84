// Makes `import` search NODE_PATH after the function's own packages, as it does on AWS.

import { pathToFileURL } from "node:url";

const parents = (process.env.NODE_PATH ?? "")
  .split(":")
  .filter(Boolean)
  .map((directory) => pathToFileURL(`${directory}/`).href);

// `next` throws under `module.registerHooks`, and returns a promise under `module.register`.
export function resolve(specifier, context, next) {
  const attempt = (parentURL, index, firstError) => {
    const retry = (error) => {
      if (error?.code !== "ERR_MODULE_NOT_FOUND") throw error;
      if (index === parents.length || /^[./#]|:/.test(specifier)) throw firstError ?? error;
      return attempt(parents[index], index + 1, firstError ?? error);
    };
    let found;
    try {
      found = next(specifier, { ...context, parentURL });
    } catch (error) {
      return retry(error);
    }
    return found.catch?.(retry) ?? found;
  };
  return attempt(context.parentURL, 0);
}
