// The page's languages: one for each file of texts.
import { readdirSync } from "node:fs";
import { basename, join } from "node:path";

const files = readdirSync(join(import.meta.dirname, "../../crates/words/texts"));
export const LANGUAGES = files.filter((name) => name.endsWith(".ftl")).map((name) => basename(name, ".ftl"));
