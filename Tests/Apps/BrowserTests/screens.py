"""Measures the picture on a page, without asking the layout code."""

from dataclasses import dataclass

MEASURE = """(selector) => {
  const scene = document.querySelector(selector);
  const isScrolling = (it) => /auto|scroll/.test(getComputedStyle(it).overflow)
    && (it.scrollHeight > it.clientHeight + 1 || it.scrollWidth > it.clientWidth + 1);
  const broken = [];
  for (const text of scene.querySelectorAll(".graph-face, .graph-label, .packet-story, .packet-stack")) {
    const walker = document.createTreeWalker(text, NodeFilter.SHOW_TEXT);
    for (let node; (node = walker.nextNode()); ) {
      for (const word of node.data.matchAll(/\\w[\\w.]*\\w/g)) {
        const range = new Range();
        range.setStart(node, word.index);
        range.setEnd(node, word.index + word[0].length);
        const isCut = range.getBoundingClientRect().right > text.getBoundingClientRect().right + 1;
        if (isCut || new Set([...range.getClientRects()].map(({ top }) => top)).size > 1) broken.push(word[0]);
      }
    }
  }
  // Boxes are in the layout's pixels, before the stage is magnified.
  const surface = scene.querySelector(".graph-surface");
  const origin = (surface || scene).getBoundingClientRect();
  const scale = surface ? new DOMMatrix(surface.style.transform).a : 1;
  const box = (it) => {
    const { x, y, width, height } = it.getBoundingClientRect();
    return [x - origin.x, y - origin.y, width, height].map((length) => Math.round(length / scale));
  };
  const faces = [...scene.querySelectorAll(".graph-surface .graph-face")].filter((it) => it.offsetWidth);
  return {
    scrolling: [scene, ...scene.querySelectorAll("*")].filter(isScrolling).map((it) => it.className),
    broken,
    scale,
    cards: Object.fromEntries(faces.map((it) => [it.dataset.id, box(it.parentNode)])),
    lines: [...scene.querySelectorAll("[data-from]")].filter((it) => getComputedStyle(it).visibility === "visible")
      .map(({ dataset }) => [dataset.from, dataset.to]),
  };
}"""


@dataclass
class Box:
    x: int
    y: int
    w: int
    h: int

    def holds(self, other):
        is_across = self.x <= other.x and other.x + other.w <= self.x + self.w
        return is_across and self.y <= other.y and other.y + other.h <= self.y + self.h


class Screen:
    def __init__(self, page, selector=".viewer-scene:not([hidden])"):
        found = page.evaluate(MEASURE, selector)
        self.scrolling, self.broken, self.scale = found["scrolling"], found["broken"], found["scale"]
        self.cards = {name: Box(*box) for name, box in found["cards"].items()}
        self.lines = {tuple(ends) for ends in found["lines"]}

    def holder(self, name):
        around = [other for other, box in self.cards.items() if other != name and box.holds(self.cards[name])]
        return around[-1] if around else None
