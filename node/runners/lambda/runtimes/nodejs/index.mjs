// A client of Lambda's Runtime API. AWS's own client needs a C++ compiler to install.

import { existsSync } from "node:fs";
import { Agent, request } from "node:http";
import modules from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";

import { resolve } from "./imports.mjs";
import { captureConsole, current, logError } from "./log.mjs";

const variables = { ...process.env };
// The function's runtime decides this, whichever version of Node.js runs it.
const hasCallbacks = Number(variables.AWS_EXECUTION_ENV.match(/\d+/)?.[0] ?? 0) <= 22;
// An idle connection of this agent does not keep the event loop alive.
const agent = new Agent({ keepAlive: true });
// Where a crash is reported. Nothing is reported between invocations.
let errorPath = "init/error";
let onIdle = () => crash("Unknown Error", failure("NodeJsExit", "A promise never settled"), 1);

if (modules.registerHooks) modules.registerHooks({ resolve });
else modules.register("./imports.mjs", import.meta.url);
captureConsole();
process.on("beforeExit", () => onIdle());
process.on("uncaughtException", (error) => crash("Uncaught Exception", error, 129));
process.on("unhandledRejection", (reason) => {
  const error = Object.assign(failure("UnhandledPromiseRejection", String(reason)), { reason });
  crash("Unhandled Promise Rejection", error, 128);
});
serve().catch((error) => crash("Uncaught Exception", error, 129));

async function serve() {
  const handler = await load(variables._HANDLER);
  errorPath = undefined;
  for (;;) {
    const { headers, body } = await call("GET", "invocation/next");
    current.requestId = headers["lambda-runtime-aws-request-id"];
    process.env._X_AMZN_TRACE_ID = headers["lambda-runtime-trace-id"] ?? "";
    const invocation = `invocation/${current.requestId}`;
    errorPath = `${invocation}/error`;
    let answer;
    try {
      const result = await invoke(handler, JSON.parse(body || "{}"), context(headers));
      answer = [`${invocation}/response`, JSON.stringify(result) ?? "null"];
    } catch (error) {
      logError("Invoke Error", error);
      answer = [errorPath, errorBody(error)];
    }
    // After a crash, the process must not ask for another event while it exits.
    if (!errorPath) return;
    errorPath = undefined;
    await call("POST", ...answer);
  }
}

function invoke(handler, event, context) {
  if (!hasCallbacks) return handler(event, context);
  return new Promise((succeed, fail) => {
    // A handler that neither calls back nor settles a promise returns null.
    let delayed;
    onIdle = () => succeed(delayed?.result);
    const done = (error, result) => (error == null ? succeed(result) : fail(error));
    const callback = (error, result) => {
      if (error == null && context.callbackWaitsForEmptyEventLoop) delayed ??= { result };
      else done(error, result);
    };
    Object.assign(context, { callbackWaitsForEmptyEventLoop: true, done, succeed });
    context.fail = (error) => fail(error ?? "handled");
    handler(event, context, callback)?.then?.(succeed, fail);
  });
}

function context(headers) {
  const clientContext = headers["lambda-runtime-client-context"];
  return {
    functionName: variables.AWS_LAMBDA_FUNCTION_NAME,
    functionVersion: variables.AWS_LAMBDA_FUNCTION_VERSION,
    memoryLimitInMB: variables.AWS_LAMBDA_FUNCTION_MEMORY_SIZE,
    logGroupName: variables.AWS_LAMBDA_LOG_GROUP_NAME,
    logStreamName: variables.AWS_LAMBDA_LOG_STREAM_NAME,
    // Node.js decodes headers as Latin-1.
    clientContext: clientContext && JSON.parse(Buffer.from(clientContext, "latin1")),
    identity: undefined,
    invokedFunctionArn: headers["lambda-runtime-invoked-function-arn"],
    awsRequestId: headers["lambda-runtime-aws-request-id"],
    getRemainingTimeInMillis: () => headers["lambda-runtime-deadline-ms"] - Date.now(),
  };
}

// A handler's name is a module and a path of exports, such as `src/app.routes.get`.
async function load(name) {
  const [, file, member] = name.match(/^((?:.*\/)?[^./]+)\.([^/]+)$/) ?? [];
  if (!file) throw failure("MalformedHandlerName", "Bad handler");
  const exported = await loadModule(file).catch((error) => {
    if (error instanceof SyntaxError) throw failure("UserCodeSyntaxError", String(error));
    if (error?.code === "MODULE_NOT_FOUND") throw failure("ImportModuleError", String(error));
    throw error;
  });
  const handler = member.split(".").reduce((parent, key) => parent?.[key], exported);
  if (!handler) throw failure("HandlerNotFound", `${name} is undefined or not exported`);
  if (typeof handler !== "function") throw failure("HandlerNotFound", `${name} is not a function`);
  if (!hasCallbacks && handler.length > 2) {
    const message = "Callback handlers need nodejs22.x or older. Use an async handler instead.";
    throw failure("CallbackHandlerDeprecated", message);
  }
  return handler;
}

async function loadModule(name) {
  const base = path.resolve(variables.LAMBDA_TASK_ROOT, name);
  const require = modules.createRequire(base);
  const file = [".js", ".mjs", ".cjs"].map((end) => base + end).find(existsSync);
  // A handler can also be a directory's index, or a package of a layer.
  const found = file ?? require.resolve(existsSync(base) ? base : name);
  const imported = await import(pathToFileURL(found));
  // `import` misses the exports that a CommonJS module computes.
  return require.cache[require.resolve(found)]?.exports ?? imported;
}

function call(method, operation, body) {
  const url = `http://${variables.AWS_LAMBDA_RUNTIME_API}/2018-06-01/runtime/${operation}`;
  return new Promise((succeed, fail) => {
    const sent = request(url, { method, agent }, (response) => {
      const chunks = [];
      response.on("data", (chunk) => chunks.push(chunk)).on("error", fail);
      response.on("end", () => {
        succeed({ headers: response.headers, body: Buffer.concat(chunks).toString() });
      });
    });
    sent.on("error", fail).end(body);
  });
}

async function crash(title, error, status) {
  const operation = errorPath;
  errorPath = undefined;
  try {
    logError(title, error);
    if (operation) await call("POST", operation, errorBody(error));
  } finally {
    process.exit(status);
  }
}

function failure(kind, message) {
  return Object.assign(new Error(message), { name: `Runtime.${kind}` });
}

function errorBody(error) {
  const [errorType, errorMessage, trace] =
    error instanceof Error
      ? [error.name, error.message, String(error.stack).split("\n")]
      : [typeof error, String(error), []];
  return JSON.stringify({ errorType, errorMessage, trace });
}
