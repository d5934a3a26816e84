// Bundles the console into dist.

import { createHash } from "node:crypto";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { buildSync } from "esbuild";

const outdir = "dist";
const read = (path) => readFileSync(path, "utf8");
const licences = Object.keys(JSON.parse(read("package.json")).dependencies).map(
  (name) => `/*! ${name}\n${read(`node_modules/${name}/LICENSE`)}*/`,
);

buildSync({
  entryPoints: { console: "src/main.tsx" },
  outdir,
  bundle: true,
  minify: true,
  format: "esm",
  target: ["chrome123", "firefox120", "safari17.5"],
  footer: { js: licences.join("\n") },
});

// The content security policy admits only the script with this hash.
const hash = createHash("sha256").update(read(`${outdir}/console.js`));
const page = read("src/index.html").replace("HASH", hash.digest("base64"));
writeFileSync(`${outdir}/index.html`, page);
copyFileSync("src/icon.svg", `${outdir}/icon.svg`);
