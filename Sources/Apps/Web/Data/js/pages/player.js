import { startPlayer } from "../player/player.js";

startPlayer();
