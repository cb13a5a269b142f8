export const PAGE_SIZE = 100;

/** Leads through a list of records that can be longer than one page. */
export class Pager {
  #read;
  #bar = document.getElementById("pager").content.firstElementChild.cloneNode(true);
  #skip = 0;

  /**
   * @param table shows the records, and gets the pager's buttons above it
   * @param read asks the server for the records that a query such as "most=10&skip=20" selects
   * @param reload loads and shows the list again, after the operator has turned the page
   */
  constructor(table, read, reload) {
    this.#read = read;
    table.before(this.#bar);
    for (const button of this.#bar.querySelectorAll("button")) {
      button.addEventListener("click", () => {
        if (button.ariaDisabled === "false") {
          this.#skip = Number(button.dataset.skip);
          reload();
        }
      });
    }
  }

  /** Reads the chosen page, or an earlier one if the list has shrunk. One record more shows whether a next page exists. */
  async load(skip = this.#skip) {
    const records = await this.#read("most=" + (PAGE_SIZE + 1) + "&skip=" + skip);
    if (records.length === 0 && skip > 0) {
      return this.load(skip - PAGE_SIZE);
    }
    return { records: records.slice(0, PAGE_SIZE), skip, hasNext: records.length > PAGE_SIZE };
  }

  /**
   * Shows the buttons for a page that load() has returned, and returns the length of the whole list as a text.
   *
   * @param total the length of the list, if the server has counted it
   */
  show({ records, skip, hasNext }, total = 0) {
    const last = skip + records.length;
    const length = !hasNext ? String(last) : total > last ? String(total) : "more than " + last;
    const [previous, range, next] = this.#bar.children;
    this.#skip = skip;
    this.#bar.hidden = skip === 0 && !hasNext;
    range.textContent = skip + 1 + " to " + last + " of " + length;
    aim(previous, skip - PAGE_SIZE, skip > 0);
    aim(next, skip + PAGE_SIZE, hasNext);
    return last === 0 ? "" : length;
  }
}

/** The button is never disabled, because a disabled button loses the focus. */
function aim(button, skip, hasPage) {
  button.dataset.skip = skip;
  button.ariaDisabled = String(!hasPage);
}
