"use strict";
/** Starts the system's Chromium, which then reaches only this machine. */

const { execSync } = require("node:child_process");
const { chromium } = require("playwright-core");

/** Each of `names` resolves to 127.0.0.1. */
function launch(names = []) {
  const rules = names.map((name) => `MAP ${name} 127.0.0.1`);
  rules.push("MAP * ~NOTFOUND", "EXCLUDE 127.0.0.1");
  return chromium.launch({
    executablePath: execSync("command -v chromium").toString().trim(),
    // Chromium's sandbox does not start as root.
    chromiumSandbox: process.getuid() !== 0,
    args: ["--no-proxy-server", `--host-resolver-rules=${rules.join(", ")}`],
  });
}

module.exports = { launch };
