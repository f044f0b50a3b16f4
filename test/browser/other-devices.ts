// Music on several devices and speakers, and at parties. Each part also runs on its own.
import './app-parts/devices.ts';
import './app-parts/remote.ts';
import './app-parts/network-speakers.ts';
import './app-parts/party.ts';
import './app-parts/switched-off.ts';
import './app-parts/your-house.ts';
import './app-parts/alarms.ts';
