// Bundles the console into dist.

import { createHash } from "node:crypto";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { buildSync } from "esbuild";

const outdir = "dist";
const read = (path) => readFileSync(path, "utf8");
const licences = Object.keys(JSON.parse(read("package.json")).dependencies).map(
  (name) => `/*! ${name}\n${read(`node_modules/${name}/LICENSE`)}*/`,
);

// The content security policy admits only scripts with these hashes.
const hash = (name) =>
  createHash("sha256")
    .update(read(`${outdir}/${name}`))
    .digest("base64");

// hls.js is four times the size of the rest, so only the player loads it.
mkdirSync(outdir, { recursive: true });
copyFileSync("node_modules/hls.js/dist/hls.min.js", `${outdir}/hls.js`);

buildSync({
  define: { HLS_HASH: JSON.stringify(hash("hls.js")) },
  entryPoints: { console: "src/main.tsx" },
  outdir,
  bundle: true,
  minify: true,
  format: "esm",
  target: ["chrome123", "firefox120", "safari17.5"],
  footer: { js: licences.join("\n") },
});

const page = read("src/index.html").replace("HASH", hash("console.js"));
writeFileSync(`${outdir}/index.html`, page);
copyFileSync("src/icon.svg", `${outdir}/icon.svg`);
