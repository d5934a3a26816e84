"use strict";
/** Starts the system's Chromium, which then reaches only this machine. */

const { execSync } = require("node:child_process");
const { chromium } = require("playwright-core");

function launch() {
  return chromium.launch({
    executablePath: execSync("command -v chromium").toString().trim(),
    // Chromium's sandbox does not start as root.
    chromiumSandbox: process.getuid() !== 0,
    args: ["--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
  });
}

module.exports = { launch };
