"""Measures the picture on a page, without asking the layout code."""

from dataclasses import dataclass, replace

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
  // Boxes are in the layout's pixels, before the stage is magnified and centered.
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
    pane: box(surface || scene),
    cards: Object.fromEntries(faces.map((it) => [it.dataset.id, box(it.parentNode)])),
    linked: [...scene.querySelectorAll("[data-from]")].map((it) => it.dataset.from),
    hasLatentLinks: scene.querySelector(".graph-line.is-latent") !== null,
    labels: [...scene.querySelectorAll(".graph-label")].map(box),
  };
}"""
# The room between two cards for a line with its stop sign, and between two parts.
LANE, PADDING = 47, 9
# A link that is not drawn keeps the room for its label, of up to two lines.
HIDDEN_LABEL = 40


@dataclass
class Box:
    x: int
    y: int
    w: int
    h: int

    def holds(self, other):
        is_across = self.x <= other.x and other.x + other.w <= self.x + self.w
        return is_across and self.y <= other.y and other.y + other.h <= self.y + self.h

    def meets(self, other, dx, dy):
        is_across = self.x - dx < other.x + other.w and other.x < self.x + self.w + dx
        return is_across and self.y - dy < other.y + other.h and other.y < self.y + self.h + dy


class Screen:
    def __init__(self, page, selector=".viewer-scene:not([hidden])"):
        found = page.evaluate(MEASURE, selector)
        self.scrolling, self.broken, self.pane = found["scrolling"], found["broken"], Box(*found["pane"])
        self.cards = {name: Box(*box) for name, box in found["cards"].items()}
        self.labels = [Box(*box) for box in found["labels"]]
        if found["hasLatentLinks"]:
            self.labels.append(Box(0, 0, 0, HIDDEN_LABEL))
        self.scale = found["scale"]
        self.linked = set(found["linked"])

    def parts(self, holder):
        return [name for name in self.cards if self.holder(name) == holder]

    def holder(self, name):
        around = [other for other, box in self.cards.items() if other != name and box.holds(self.cards[name])]
        return around[-1] if around else None

    def place(self, name):
        """A part's place is relative to its holder."""
        holder = self.cards.get(self.holder(name), Box(0, 0, 0, 0))
        return self.holder(name), self.cards[name].x - holder.x, self.cards[name].y - holder.y

    def moved(self, before):
        """Another magnification is another layout."""
        if self.scale != before.scale:
            return []
        return [name for name in self.cards if name in before.cards and self.place(name) != before.place(name)]

    def has_room(self, name, before):
        """True if a card could have stayed. The cards of a row share their top, so the whole row needs the room."""
        (holder, x, y), (old_holder, old_x, old_y), box = self.place(name), before.place(name), self.cards[name]
        siblings = [self.cards[other] for other in self.parts(holder) if other != name]
        bounds = self.cards[holder] if holder else replace(self.pane, h=self.pane.h - PADDING)
        old = replace(box, x=box.x + old_x - x, y=box.y + old_y - y)
        if x == old_x:
            old = Box(bounds.x, old.y, bounds.w, max(it.h for it in [box, *siblings] if it.y == box.y))
            siblings = [it for it in siblings if it.y != box.y]
        is_under_title = holder and old.y < min(it.y for it in [box, *siblings])
        # The control plane keeps a lane for the calls to its API server.
        gap = LANE if holder in (None, "ControlPlane") or self.linked & set(self.parts(holder)) else PADDING
        dx, dy = (max([0, *(getattr(it, side) for it in self.labels)]) + gap for side in "wh")
        is_taken = is_under_title or any(old.meets(it, dx, dy) for it in siblings)
        return holder == old_holder and bounds.holds(old) and not is_taken
