/// The words that may surround an answer, in English and Chinese.
enum Vocabulary {
  private static let hedges: String = """
    i think|i guess|i believe|i suppose|i reckon|i'd say|i would say|maybe|perhaps|probably|likely
    most likely|definitely|surely|certainly|obviously|clearly|of course|for sure|actually|really
    hmm|hm|hmmm|um|umm|uh|er|oh|ah|ok|okay|well|please|thanks|imo|just a guess|final answer|then
    by default|only|嗯|呃|哦|啊|谢谢|应该|大概|可能
    """

  /// Words that can precede an answer without changing it.
  static let leading = PhraseList(
    hedges + """

      so|just|still|simply|the|an|it|it's|its|is|are|was|be|that|that's|this|they|they're|there
      there's|will|would|should|must|it'll|it'd|has to be|got to be|i|i'm|i'll|i'd|i am|my|we|you
      answer|ans|guess|choice|option|letter|pick|choose|select|say|go with|going with|go for|vote
      pretty sure|quite sure|sure|not sure but|let's|let me|try|how about|what about|think|believe
      correct|right|result|get|gets|becomes|stays|remains|called|named|uses|looks like|seems like
      我|觉得|认为|猜|想|感觉|估计|也许|或许|好像|肯定|一定|当然|显然|其实|那|那么|就|是|为|选|选择|选项|答|答案|回答
      正确|的|这题|这道题|结果|最终|默认|还是|仍然|仍|依然|会|变成|变为|叫|用|使用|只|只有|它|状态|不确定但|不确定但是
      """)

  /// Words that can follow an answer without changing it.
  static let trailing = PhraseList(
    hedges + """

      right|correct|is right|is correct|is the answer|is my answer|is my guess|it is|isn't it|lol
      is the right answer|is the correct answer|i'm sure|does|option|吧|呢|呀|嘛|啦|了|的|吗|咯|呗|对吧
      对吗|对不对|是吧|是吗|是对的|正确|是正确的|是正确答案|选项|项|我觉得|我猜|应该是
      """)

  /// Words that withdraw what came before them.
  static let corrections = PhraseList(
    """
    no wait|wait no|wait|no sorry|sorry|oops|i mean|i meant|actually|no actually|actually no|no
    scratch that|make that|make it|or rather|on second thought|correction|不对|等等|等一下|哦不|啊不|错了
    说错了|打错了|改成|改为|改选|我是说|不|算了
    """)

  static let reasons = PhraseList("because|since|因为|由于|毕竟")
  static let rejections = PhraseList(
    "is wrong|is incorrect|is false|is not right|isn't right|是错的|是错误的|不正确")
  static let exclusions = PhraseList(
    "not|and not|but not|rather than|instead of|不是|而不是|不选|而非")
  static let contrasts = PhraseList("but|it's|而是|是|选")
  static let alternatives = PhraseList("or|but|unless|或|或者|但|不过|除非")

  /// Words that reverse or limit their neighbors, so they are never ignored.
  static let qualifiers = PhraseList(
    """
    not|no|never|none|nothing|nobody|nowhere|neither|nor|without|cannot|can't|won't|don't|doesn't
    isn't|aren't|wasn't|wouldn't|shouldn't|didn't|isnt|dont|doesnt|cant|wont|non|nope|except|but|or
    unless|if|anything|other|another|than|more|less|fewer|least|most|over|under|above|below|each
    per|every|either|half|extra|plus|minus|wrong|incorrect|false|unlikely|hardly|doubt|instead
    不|没|无|非|未|别|否|除|或|每|各|多|少|超过|以上|以下|以外|之外|错|半|加|减|如果|但
    """)

  static let questions = PhraseList(
    "what|what's|whats|why|how|who|where|when|which|huh|什么|怎么|如何|为啥|哪|几|谁")

  /// Words that start the part of a choice that only explains or limits it.
  static let subordinators = PhraseList(
    "because|since|until|unless|if|when|once|after|before|where|like|so|因为|所以|如果")

  /// Words that identify no choice on their own.
  static let functionWords = PhraseList(
    "a|of|to|in|on|at|by|for|from|with|and|as|can|has|have|do|them|their|all|one|个|在|和|有|上|中|被|由|都")

  /// Words that sentences have and commands do not.
  static let grammar = PhraseList(
    "the|is|are|it|its|and|to|of|with|that|so|because|then|but|will|works|fails|still|should|isn't")

  static let yes = PhraseList(
    """
    yes|y|yeah|yep|yup|sure|true|of course|i think so|it does|it can|it will|it is|they do|they can
    they will|they are|you can|you do|yes it does|yes it can|yes it will|yes it is|yes they do
    yes they can|yes they will|是|对|能|会|可以|行|有|要|需要|没错|当然|能够
    """)

  static let no = PhraseList(
    """
    no|nope|nah|false|no way|never|probably not|definitely not|of course not|i think not|not at all
    i don't think so|it doesn't|it does not|it can't|it cannot|it won't|it will not|it isn't
    it is not|they don't|they can't|they won't|they aren't|you can't|you don't|no it doesn't
    no it can't|no it won't|no it isn't|no they don't|no they can't|no they won't
    否|不是|不对|不能|不会|不可以|不行|没有|不要|不用|不需要|不必|无需
    """)

  /// Ways to answer "how many" with zero.
  static let zero = PhraseList(
    """
    none|no|no one|nothing|nobody|never|not one|not any|not a single one|无|没有|没了|都没有|一个也没有
    一个都没有|一个都不剩|一个也不剩|一个不剩|一个没有|一次也没有|一次都没有|一次也不会|一次都不会
    """)

  /// Words that go with any count.
  static let counting = PhraseList(
    """
    exactly|about|around|roughly|approximately|total|in total|altogether|all|of them|at all|left
    remain|remaining|number|count|has|have|a total of|a minute later|pod|pods|container|containers
    replica|replicas|times|exit code|code|个|次|条|台|份|种|行|层|共|一共|总共|有|还有|剩|还剩|剩下|大约|约|左右|正好
    一分钟后|容器|副本|退出码
    """)

  /// Units with their other names. A unit is ignored only when the question asks in that unit.
  static let units: [PhraseList] = [
    "s|sec|secs|second|seconds|秒|秒钟", "min|mins|minute|minutes|分钟", "h|hour|hours|小时",
    "ms|milliseconds|毫秒", "mb|mi|mib|megabyte|megabytes|兆", "gb|gi|gib|g|gigabytes",
    "byte|bytes|b|字节", "m|millicore|millicores|毫核", "%|percent|百分之|百分比",
  ].map { PhraseList($0) }

  /// Words between the items of a list.
  static let conjunctions = PhraseList("and|both|also|as well as|&|+|和|跟|与|及|以及|还有|都")

  /// Words between the items of a sequence.
  static let sequence = PhraseList(
    "first|next|last|finally|before|followed by|order|先|首先|再|然后|接着|最后|顺序")

  static let everything = PhraseList(
    "all|all of them|all of the above|everything|全部|全选|全都|都对|都选|以上都对")
}
