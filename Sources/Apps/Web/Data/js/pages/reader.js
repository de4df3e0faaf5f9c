import { pageData } from "../base.js";
import { Reader } from "../player/reader.js";

new Reader(pageData()).start();
