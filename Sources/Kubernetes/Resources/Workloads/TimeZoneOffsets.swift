/// The zones of the IANA database with their offsets on the day that the model's time begins. Clocks are never changed.
public enum TimeZoneOffsets {
  /// Seconds east of UTC; nil for an unknown name.
  public static func seconds(of name: String) -> Int64? {
    name.isEmpty || name == "Local" ? 0 : minutes[name[...]].map { $0 * 60 }
  }

  private static let minutes: [Substring: Int64] = table.split(separator: "\n").reduce(into: [:]) {
    let words = $1.split(separator: " ")
    for name in words.dropFirst() { $0[name] = Int64(words[0]) }
  }

  /// Each row has the minutes east of UTC, then names of zones.
  private static let table = """
    -720 Etc/GMT+12
    -660 Etc/GMT+11 Pacific/Midway Pacific/Niue Pacific/Pago_Pago Pacific/Samoa US/Samoa
    -600 America/Adak America/Atka Etc/GMT+10 HST Pacific/Honolulu Pacific/Johnston Pacific/Rarotonga Pacific/Tahiti
    -600 US/Aleutian US/Hawaii
    -570 Pacific/Marquesas
    -540 America/Anchorage America/Juneau America/Metlakatla America/Nome America/Sitka America/Yakutat Etc/GMT+9
    -540 Pacific/Gambier US/Alaska
    -480 America/Ensenada America/Los_Angeles America/Santa_Isabel America/Tijuana America/Vancouver Canada/Pacific
    -480 Etc/GMT+8 Mexico/BajaNorte PST8PDT Pacific/Pitcairn US/Pacific
    -420 America/Boise America/Cambridge_Bay America/Ciudad_Juarez America/Creston America/Dawson America/Dawson_Creek
    -420 America/Denver America/Edmonton America/Fort_Nelson America/Hermosillo America/Inuvik America/Mazatlan
    -420 America/Phoenix America/Shiprock America/Whitehorse America/Yellowknife Canada/Mountain Canada/Yukon Etc/GMT+7
    -420 MST MST7MDT Mexico/BajaSur Navajo US/Arizona US/Mountain
    -360 America/Bahia_Banderas America/Belize America/Chicago America/Chihuahua America/Costa_Rica America/El_Salvador
    -360 America/Guatemala America/Indiana/Knox America/Indiana/Tell_City America/Knox_IN America/Managua
    -360 America/Matamoros America/Menominee America/Merida America/Mexico_City America/Monterrey
    -360 America/North_Dakota/Beulah America/North_Dakota/Center America/North_Dakota/New_Salem America/Ojinaga
    -360 America/Rainy_River America/Rankin_Inlet America/Regina America/Resolute America/Swift_Current
    -360 America/Tegucigalpa America/Winnipeg CST6CDT Canada/Central Canada/Saskatchewan Etc/GMT+6 Mexico/General
    -360 Pacific/Galapagos US/Central US/Indiana-Starke
    -300 America/Atikokan America/Bogota America/Cancun America/Cayman America/Coral_Harbour America/Detroit
    -300 America/Eirunepe America/Fort_Wayne America/Grand_Turk America/Guayaquil America/Havana
    -300 America/Indiana/Indianapolis America/Indiana/Marengo America/Indiana/Petersburg America/Indiana/Vevay
    -300 America/Indiana/Vincennes America/Indiana/Winamac America/Indianapolis America/Iqaluit America/Jamaica
    -300 America/Kentucky/Louisville America/Kentucky/Monticello America/Lima America/Louisville America/Montreal
    -300 America/Nassau America/New_York America/Nipigon America/Panama America/Pangnirtung America/Port-au-Prince
    -300 America/Porto_Acre America/Rio_Branco America/Thunder_Bay America/Toronto Brazil/Acre Canada/Eastern
    -300 Chile/EasterIsland Cuba EST EST5EDT Etc/GMT+5 Jamaica Pacific/Easter US/East-Indiana US/Eastern US/Michigan
    -240 America/Anguilla America/Antigua America/Aruba America/Barbados America/Blanc-Sablon America/Boa_Vista
    -240 America/Campo_Grande America/Caracas America/Cuiaba America/Curacao America/Dominica America/Glace_Bay
    -240 America/Goose_Bay America/Grenada America/Guadeloupe America/Guyana America/Halifax America/Kralendijk
    -240 America/La_Paz America/Lower_Princes America/Manaus America/Marigot America/Martinique America/Moncton
    -240 America/Montserrat America/Port_of_Spain America/Porto_Velho America/Puerto_Rico America/Santo_Domingo
    -240 America/St_Barthelemy America/St_Kitts America/St_Lucia America/St_Thomas America/St_Vincent America/Thule
    -240 America/Tortola America/Virgin Atlantic/Bermuda Brazil/West Canada/Atlantic Etc/GMT+4
    -210 America/St_Johns Canada/Newfoundland
    -180 America/Araguaina America/Argentina/Buenos_Aires America/Argentina/Catamarca America/Argentina/ComodRivadavia
    -180 America/Argentina/Cordoba America/Argentina/Jujuy America/Argentina/La_Rioja America/Argentina/Mendoza
    -180 America/Argentina/Rio_Gallegos America/Argentina/Salta America/Argentina/San_Juan America/Argentina/San_Luis
    -180 America/Argentina/Tucuman America/Argentina/Ushuaia America/Asuncion America/Bahia America/Belem
    -180 America/Buenos_Aires America/Catamarca America/Cayenne America/Cordoba America/Coyhaique America/Fortaleza
    -180 America/Jujuy America/Maceio America/Mendoza America/Miquelon America/Montevideo America/Paramaribo
    -180 America/Punta_Arenas America/Recife America/Rosario America/Santarem America/Santiago America/Sao_Paulo
    -180 Antarctica/Palmer Antarctica/Rothera Atlantic/Stanley Brazil/East Chile/Continental Etc/GMT+3
    -120 America/Godthab America/Noronha America/Nuuk America/Scoresbysund Atlantic/South_Georgia Brazil/DeNoronha
    -120 Etc/GMT+2
    -60 Atlantic/Azores Atlantic/Cape_Verde Etc/GMT+1
    0 Africa/Abidjan Africa/Accra Africa/Bamako Africa/Banjul Africa/Bissau Africa/Conakry Africa/Dakar
    0 Africa/Freetown Africa/Lome Africa/Monrovia Africa/Nouakchott Africa/Ouagadougou Africa/Sao_Tome
    0 Africa/Timbuktu America/Danmarkshavn Antarctica/Troll Atlantic/Canary Atlantic/Faeroe Atlantic/Faroe
    0 Atlantic/Madeira Atlantic/Reykjavik Atlantic/St_Helena Eire Etc/GMT Etc/GMT+0 Etc/GMT-0 Etc/GMT0 Etc/Greenwich
    0 Etc/UCT Etc/UTC Etc/Universal Etc/Zulu Europe/Belfast Europe/Dublin Europe/Guernsey Europe/Isle_of_Man
    0 Europe/Jersey Europe/Lisbon Europe/London GB GB-Eire GMT GMT+0 GMT-0 GMT0 Greenwich Iceland Portugal UCT UTC
    0 Universal WET Zulu
    60 Africa/Algiers Africa/Bangui Africa/Brazzaville Africa/Casablanca Africa/Ceuta Africa/Douala Africa/El_Aaiun
    60 Africa/Kinshasa Africa/Lagos Africa/Libreville Africa/Luanda Africa/Malabo Africa/Ndjamena Africa/Niamey
    60 Africa/Porto-Novo Africa/Tunis Arctic/Longyearbyen Atlantic/Jan_Mayen CET Etc/GMT-1 Europe/Amsterdam
    60 Europe/Andorra Europe/Belgrade Europe/Berlin Europe/Bratislava Europe/Brussels Europe/Budapest Europe/Busingen
    60 Europe/Copenhagen Europe/Gibraltar Europe/Ljubljana Europe/Luxembourg Europe/Madrid Europe/Malta Europe/Monaco
    60 Europe/Oslo Europe/Paris Europe/Podgorica Europe/Prague Europe/Rome Europe/San_Marino Europe/Sarajevo
    60 Europe/Skopje Europe/Stockholm Europe/Tirane Europe/Vaduz Europe/Vatican Europe/Vienna Europe/Warsaw
    60 Europe/Zagreb Europe/Zurich MET Poland
    120 Africa/Blantyre Africa/Bujumbura Africa/Cairo Africa/Gaborone Africa/Harare Africa/Johannesburg Africa/Juba
    120 Africa/Khartoum Africa/Kigali Africa/Lubumbashi Africa/Lusaka Africa/Maputo Africa/Maseru Africa/Mbabane
    120 Africa/Tripoli Africa/Windhoek Asia/Beirut Asia/Famagusta Asia/Gaza Asia/Hebron Asia/Jerusalem Asia/Nicosia
    120 Asia/Tel_Aviv EET Egypt Etc/GMT-2 Europe/Athens Europe/Bucharest Europe/Chisinau Europe/Helsinki
    120 Europe/Kaliningrad Europe/Kiev Europe/Kyiv Europe/Mariehamn Europe/Nicosia Europe/Riga Europe/Sofia
    120 Europe/Tallinn Europe/Tiraspol Europe/Uzhgorod Europe/Vilnius Europe/Zaporozhye Israel Libya
    180 Africa/Addis_Ababa Africa/Asmara Africa/Asmera Africa/Dar_es_Salaam Africa/Djibouti Africa/Kampala
    180 Africa/Mogadishu Africa/Nairobi Antarctica/Syowa Asia/Aden Asia/Amman Asia/Baghdad Asia/Bahrain Asia/Damascus
    180 Asia/Istanbul Asia/Kuwait Asia/Qatar Asia/Riyadh Etc/GMT-3 Europe/Istanbul Europe/Kirov Europe/Minsk
    180 Europe/Moscow Europe/Simferopol Europe/Volgograd Indian/Antananarivo Indian/Comoro Indian/Mayotte Turkey W-SU
    210 Asia/Tehran Iran
    240 Asia/Baku Asia/Dubai Asia/Muscat Asia/Tbilisi Asia/Yerevan Etc/GMT-4 Europe/Astrakhan Europe/Samara
    240 Europe/Saratov Europe/Ulyanovsk Indian/Mahe Indian/Mauritius Indian/Reunion
    270 Asia/Kabul
    300 Antarctica/Mawson Antarctica/Vostok Asia/Almaty Asia/Aqtau Asia/Aqtobe Asia/Ashgabat Asia/Ashkhabad
    300 Asia/Atyrau Asia/Dushanbe Asia/Karachi Asia/Oral Asia/Qostanay Asia/Qyzylorda Asia/Samarkand Asia/Tashkent
    300 Asia/Yekaterinburg Etc/GMT-5 Indian/Kerguelen Indian/Maldives
    330 Asia/Calcutta Asia/Colombo Asia/Kolkata
    345 Asia/Kathmandu Asia/Katmandu
    360 Asia/Bishkek Asia/Dacca Asia/Dhaka Asia/Kashgar Asia/Omsk Asia/Thimbu Asia/Thimphu Asia/Urumqi Etc/GMT-6
    360 Indian/Chagos
    390 Asia/Rangoon Asia/Yangon Indian/Cocos
    420 Antarctica/Davis Asia/Bangkok Asia/Barnaul Asia/Ho_Chi_Minh Asia/Hovd Asia/Jakarta Asia/Krasnoyarsk
    420 Asia/Novokuznetsk Asia/Novosibirsk Asia/Phnom_Penh Asia/Pontianak Asia/Saigon Asia/Tomsk Asia/Vientiane
    420 Etc/GMT-7 Indian/Christmas
    480 Antarctica/Casey Asia/Brunei Asia/Choibalsan Asia/Chongqing Asia/Chungking Asia/Harbin Asia/Hong_Kong
    480 Asia/Irkutsk Asia/Kuala_Lumpur Asia/Kuching Asia/Macao Asia/Macau Asia/Makassar Asia/Manila Asia/Shanghai
    480 Asia/Singapore Asia/Taipei Asia/Ujung_Pandang Asia/Ulaanbaatar Asia/Ulan_Bator Australia/Perth Australia/West
    480 Etc/GMT-8 Hongkong PRC ROC Singapore
    525 Australia/Eucla
    540 Asia/Chita Asia/Dili Asia/Jayapura Asia/Khandyga Asia/Pyongyang Asia/Seoul Asia/Tokyo Asia/Yakutsk Etc/GMT-9
    540 Japan Pacific/Palau ROK
    570 Australia/Darwin Australia/North
    600 Antarctica/DumontDUrville Asia/Ust-Nera Asia/Vladivostok Australia/Brisbane Australia/Lindeman
    600 Australia/Queensland Etc/GMT-10 Pacific/Chuuk Pacific/Guam Pacific/Port_Moresby Pacific/Saipan Pacific/Truk
    600 Pacific/Yap
    630 Australia/Adelaide Australia/Broken_Hill Australia/South Australia/Yancowinna
    660 Antarctica/Macquarie Asia/Magadan Asia/Sakhalin Asia/Srednekolymsk Australia/ACT Australia/Canberra
    660 Australia/Currie Australia/Hobart Australia/LHI Australia/Lord_Howe Australia/Melbourne Australia/NSW
    660 Australia/Sydney Australia/Tasmania Australia/Victoria Etc/GMT-11 Pacific/Bougainville Pacific/Efate
    660 Pacific/Guadalcanal Pacific/Kosrae Pacific/Noumea Pacific/Pohnpei Pacific/Ponape
    720 Asia/Anadyr Asia/Kamchatka Etc/GMT-12 Kwajalein Pacific/Fiji Pacific/Funafuti Pacific/Kwajalein Pacific/Majuro
    720 Pacific/Nauru Pacific/Norfolk Pacific/Tarawa Pacific/Wake Pacific/Wallis
    780 Antarctica/McMurdo Antarctica/South_Pole Etc/GMT-13 NZ Pacific/Apia Pacific/Auckland Pacific/Enderbury
    780 Pacific/Fakaofo Pacific/Kanton Pacific/Tongatapu
    825 NZ-CHAT Pacific/Chatham
    840 Etc/GMT-14 Pacific/Kiritimati
    """
}
