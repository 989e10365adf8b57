// The files in dropped and chosen folders. Each is named by its path, since every node's log is called server.log.

/**
 * @param {File} file
 * @param {string} path
 */
const named = (file, path) => new File([file], path);

/**
 * @param {FileSystemEntry[]} entries
 * @returns {Promise<File[]>}
 */
export async function filesIn(entries) {
  const shown = entries.filter(({ name }) => name !== ".git").sort((a, b) => (a.name < b.name ? -1 : 1));
  const each = shown.map(async (entry) => {
    if (entry.isDirectory) return filesIn(await list(/** @type {FileSystemDirectoryEntry} */ (entry)));
    /** @type {File} */
    const file = await new Promise((resolve, reject) => /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject));
    return [named(file, entry.fullPath.slice(1))];
  });
  return (await Promise.all(each)).flat();
}

/** @param {FileSystemDirectoryEntry} folder */
async function list(folder) {
  const reader = folder.createReader();
  /** @type {FileSystemEntry[]} */
  const all = [];
  // A browser lists a part of the folder at a time.
  for (;;) {
    /** @type {FileSystemEntry[]} */
    const part = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (part.length === 0) return all;
    all.push(...part);
  }
}

/**
 * Lets the reader choose files of this device.
 * @param {boolean} isFolder
 * @param {(files: File[]) => void} take
 */
export function choose(isFolder, take) {
  const field = Object.assign(document.createElement("input"), { type: "file", multiple: true, webkitdirectory: isFolder });
  field.onchange = () => take([...(field.files ?? [])].map((file) => (isFolder ? named(file, file.webkitRelativePath) : file)));
  field.click();
}
