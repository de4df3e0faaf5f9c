import Resources

/// A line as clauses of terms: concepts of the thesaurus, roots of other words, and pairs of other
/// Chinese characters.
struct Sentence {
  /// How a clause is joined to the one before it.
  enum Link { case comma, and, but, or, then, so, because, condition, except }

  struct Term: Hashable {
    let text: String
    let isNegated: Bool

    var opposite: Term { Term(text: text, isNegated: !isNegated) }
  }

  struct Clause {
    var link: Link = .comma
    var tokens: [String] = []
    var terms: [String] = []
    /// The numbers in digits, however they were written.
    var numbers: [String] = []
    var letters: [String] = []
    var negations: Int = 0

    var isNegated: Bool { negations > 0 }
    var signedTerms: [Term] { terms.map { Term(text: $0, isNegated: isNegated) } }
    var isEmpty: Bool { terms.isEmpty && numbers.isEmpty && letters.isEmpty && !isNegated }
  }

  private(set) var clauses: [Clause] = []
  private var current = Clause()
  /// Chinese characters in a row that no list knows.
  private var unknown: [String] = []

  /// - Parameter letters: the letters on offer.
  init(_ text: String, letters: [String] = []) {
    let tokens: [String] = Self.tokens(in: text)
    let roots: [String] = tokens.map { $0.allSatisfy(\.isLetter) ? $0.root : $0 }
    var index: Int = 0
    while index < tokens.count { index += read(tokens, roots, at: index, letters: letters) }
    begin(.comma)
  }

  var terms: [String] { clauses.flatMap(\.terms) }

  /// The clauses that state the answer, without those that give a reason for it.
  var claims: [Clause] {
    var isReason: Bool = false
    return clauses.enumerated().filter { index, clause in
      if clause.link == .because { isReason = index > 0 }
      if clause.link == .so || clause.link == .but { isReason = false }
      return !isReason
    }.map(\.element)
  }

  /// Takes what starts at a position, and returns its length.
  private mutating func read(
    _ tokens: [String], _ roots: [String], at index: Int, letters: [String]
  ) -> Int {
    let token: String = tokens[index]
    let longest = { (list: PhraseList) -> Int in list.lengths(in: tokens, at: index).max() ?? 0 }
    let concept: (name: String, length: Int)? = Thesaurus.concept(in: roots, at: index)
    let number: (number: String, length: Int)? = Numeral.leading(tokens[index...])
    let link: (link: Link, words: PhraseList)? = Self.links.max {
      longest($0.words) < longest($1.words)
    }
    let (linked, negation) = (link.map { longest($0.words) } ?? 0, longest(Self.negations))
    let filler: Int = longest(Self.fillers)
    let length: Int = max(1, concept?.length ?? 0, number?.length ?? 0, linked, negation, filler)
    if token == "," {
      begin(.comma)
      return 1
    }
    if let link, linked == length {
      begin(link.link)
      if negation == length { current.negations += 1 }
      return length
    }
    // `除了内核都是` and `没有容忍度也能运行` are two clauses each.
    if token == "都" && current.link == .except || token == "也" && current.isNegated && length == 1 {
      begin(.comma)
    }
    let isKnown: Bool = [concept?.length, number?.length, negation, filler].contains(length)
    if isKnown || !token.hasHan { endUnknown() }
    if negation == length {
      current.negations += 1
    } else if letters.contains(token), token != "a" || Self.isLetter(tokens, at: index) {
      current.letters.append(token)
    } else if let concept, concept.length == length {
      current.terms.append(concept.name)
    } else if let number, number.length == length, filler < length {
      if !Self.isNoCount(token, after: current.tokens) { current.numbers.append(number.number) }
      if token.first?.isASCII == true, token.first?.isNumber == true { current.terms.append(token) }
    } else if filler < length {
      if token.hasHan { unknown.append(token) } else { current.terms.append(roots[index]) }
    }
    current.tokens += tokens[index..<index + length]
    return length
  }

  private mutating func begin(_ link: Link) {
    endUnknown()
    if current.isEmpty {
      // `, and so` is one link.
      current = Clause(link: link == .comma ? current.link : link)
    } else {
      clauses.append(current)
      current = Clause(link: link)
    }
  }

  private mutating func endUnknown() {
    current.terms += unknown.count == 1 ? unknown : zip(unknown, unknown.dropFirst()).map(+)
    unknown = []
  }

  /// True when `a` is not an article.
  private static func isLetter(_ tokens: [String], at index: Int) -> Bool {
    guard let next = tokens.dropFirst(index + 1).first else { return true }
    return next.hasHan || next.isLetterChoice
      || [",", "and", "is", "or", "because", "since", "then", "it", "the"].contains(next)
  }

  /// True for the pronoun in `a new one` and the total in `1 of the 3`.
  private static func isNoCount(_ token: String, after tokens: [String]) -> Bool {
    let words: [String] = tokens.filter { $0 != "the" }
    if words.last == "of" { return words.dropLast().contains { Numeral.leading([$0]) != nil } }
    return token == "one"
      && ["new", "old", "each", "that", "this", "first", "second", "third", "fourth", "last"]
        .contains(words.last)
  }

  /// Tokens with flags, paths and compounds reduced to their words.
  private static func tokens(in text: String) -> [String] {
    var text: String = text.narrowed
    for arrow in ["->", "=>", "→", " > "] { text = text.replacing(arrow, with: " then ") }
    text = text.replacing("./", with: " relative ").replacing("、", with: " and ")
    return Phrase(text).tokens.flatMap { token -> [String] in
      var word: Substring = token.trimmingPrefix("http://").drop { "/<".contains($0) }
      if word.dropFirst().first?.isNumber != true { word = word.drop { $0 == "-" } }
      if word.hasSuffix(">") { word.removeLast() }
      if word.hasSuffix("'s"), !fillers.contains([token]) { word.removeLast(2) }
      guard !word.isEmpty, !word.contains("!=") else { return [token] }
      return word.split(separator: "=").flatMap { part -> [String] in
        let pieces: [String] = part.split(separator: "-", omittingEmptySubsequences: false)
          .map(String.init)
        let isWord = { (piece: String) -> Bool in !piece.isEmpty && piece.allSatisfy(\.isLetter) }
        if pieces.allSatisfy(isWord) { return pieces }
        if pieces.count == 2, isWord(pieces[0]), Int(pieces[1]) != nil { return [pieces.joined()] }
        return [String(part)]
      }
    }
  }

  private static let links: [(link: Link, words: PhraseList)] = [
    (.comma, PhraseList("without|with no|rather than|instead of|而不是|而非|而是|which|while|whereas")),
    (.and, PhraseList("and|as well as|&|along with|together with|和|跟|与|及|以及|并且|并|而且|外加")),
    (.but, PhraseList("but|however|though|although|until|till|但|但是|不过|可是|然而|直到")),
    (.or, PhraseList("or|unless|或|或者|除非|要么")),
    (.then, PhraseList("then|after that|afterwards|followed by|eventually|然后|再|接着|随后|其次")),
    (.so, PhraseList("so|therefore|thus|hence|leaving|leaves|equals|所以|因此|于是|等于")),
    (.because, PhraseList("because|since|cause|due to|as it|as the|as they|因为|由于|毕竟")),
    (.condition, PhraseList("if|as long as|provided|如果|只要|前提是|假如")),
    (.except, PhraseList("except|all but|everything but|apart from|other than|除了|除")),
  ]

  private static let negations = PhraseList(
    """
    not|no|never|none|nothing|nobody|no one|nowhere|neither|nor|cannot|can't|won't|don't|doesn't
    isn't|aren't|wasn't|wouldn't|shouldn't|couldn't|didn't|hasn't|haven't|isnt|arent|dont|doesnt
    cant|wont|unable|missing|lacks|lacking|forgot|unset|without|with no|rather than|instead of
    不|没|没有|无|无法|非|未|缺|缺少|忘了|而不是|而非|一个都不|一个也不|一个都没|一个也没|一个不|一次都不|一次也不
    """)

  private static let fillers = PhraseList(
    """
    a|an|the|it|it's|its|itself|is|are|was|were|be|been|being|am|that|that's|this|these|those|they
    they're|them|their|there|there's|here|i|i'd|i'm|i'll|my|we|you|you'd|you'll|your|he|she|him|his
    her|will|would|should|must|can|could|may|might|it'll|it'd|they'll|do|does|did|has|have|had|of|to
    in|on|at|by|for|from|with|as|via|through|over|into|onto|up|out|off|about|around|roughly|exactly
    approximately|just|only|still|simply|also|too|both|ones|think|guess|believe|suppose|reckon|say
    suspect|maybe|perhaps|probably|likely|most likely|definitely|surely|obviously|basically|really
    actually|pretty sure|not sure but|sure|hmm|um|oh|ok|okay|well|yes|yeah|answer|option|choice|pick
    choose|go|goes|going|use|uses|used|using|need|needs|want|try|tries|see|sees|show|shows|look|check
    become|becomes|end up|ends up|anyway|by default|now|own|some|thing|things|way|means|when|where
    whether|who|normally|automatically|directly|itself|right|correct|true|total|altogether|called
    我|你|它|它们|他|她|这|那|这个|那个|这条|那条|些|个|条|种|项|的|地|得|了|着|过|是|为|会|被|把|将|在|有|就|才|也|还|又|吧|呢|啊|呀
    嘛|啦|哦|嗯|吗|能|可以|能够|要|需要|得用|应该|应当|可能|大概|也许|估计|觉得|认为|感觉|猜|想|肯定|一定|好像|其实|只|只有|只是|仅|还是
    仍|仍然|依然|依旧|照样|照常|正常|一直|始终|不停|不断|总是|一起|一下|一共|总共|共|大约|约|左右|用|使用|通过|由|从|到|给|对|向|去|来|上|下|中
    里|里面|下面|上面|内|时|时候|的话|就行|即可|行|自动|直接|默认|选|选择|选项|答案|变成|变为|成|处于|属于|算|做|进行|看|看到|显示|自己|掉|等|叫
    """)
}
