// Serves the page for development, and bundles its script again on each load.
import { context } from "esbuild";

const bundler = await context({ entryPoints: ["src/main.ts"], bundle: true, format: "esm", outdir: "public", write: false });
const { port } = await bundler.serve({ host: "127.0.0.1", port: Number(process.env.FRONTEND_PORT ?? 5173), servedir: "public" });
console.log(`Open http://127.0.0.1:${port}`);
